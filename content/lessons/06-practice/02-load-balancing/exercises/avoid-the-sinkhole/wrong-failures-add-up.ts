/** @like wrong-never-forgives */
function balancer(names: string[]) {
  const servers = names.map((name) => ({ name, open: 0, avoidUntil: 0, failures: 0 }));
  const load = ({ open, avoidUntil }: (typeof servers)[number]) =>
    open + (Date.now() < avoidUntil ? 1000 : 0);

  return async function forward(path: string) {
    const server = servers.reduce((best, other) => (load(other) < load(best) ? other : best));
    server.open++;
    try {
      const response = await fetch(`http://${server.name}${path}`, { signal: AbortSignal.timeout(500) });
      if (!response.ok && server.avoidUntil <= Date.now())
        server.avoidUntil = Date.now() + Math.min(10_000, 250 * ++server.failures);
      return response;
    } finally {
      server.open--;
    }
  };
}

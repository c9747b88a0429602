/** A server that has worked well can still break. Does your balancer notice errors at any time? */
function balancer(names: string[]) {
  const servers = names.map((name) => ({ name, open: 0, avoidUntil: 0, hasWorked: false }));
  const load = ({ open, avoidUntil }: (typeof servers)[number]) =>
    open + (Date.now() < avoidUntil ? 1000 : 0);

  return async function forward(path: string) {
    const server = servers.reduce((best, other) => (load(other) < load(best) ? other : best));
    server.open++;
    try {
      const response = await fetch(`http://${server.name}${path}`, { signal: AbortSignal.timeout(500) });
      if (response.ok) server.hasWorked = true;
      else if (!server.hasWorked) server.avoidUntil = Date.now() + 1000;
      return response;
    } finally {
      server.open--;
    }
  };
}

/** A server that has worked well can still die. Does your balancer remember a refusal at any time? */
function isRefusal(error: unknown) {
  const { cause } = error as { cause?: { code?: string } };
  return cause?.code === "ECONNREFUSED";
}

function failover(names: string[]) {
  const servers = names.map((name) => ({ name, open: 0, retryAt: 0, hasWorked: false }));

  return async function forward(path: string) {
    // Servers that have refused lately come last.
    const byLoad = [...servers].sort((a, b) => a.open - b.open);
    const alive = byLoad.filter(({ retryAt }) => retryAt <= Date.now());
    const dead = byLoad.filter((server) => !alive.includes(server));

    let refusal: unknown;
    for (const server of [...alive, ...dead]) {
      server.open++;
      try {
        const signal = AbortSignal.timeout(500);
        const response = await fetch(`http://${server.name}${path}`, { signal });
        server.hasWorked = true;
        return response;
      } catch (error) {
        if (!isRefusal(error)) throw error;
        refusal = error;
        if (!server.hasWorked) server.retryAt = Date.now() + 1000;
      } finally {
        server.open--;
      }
    }
    throw refusal;
  };
}

/** Once all three servers have refused a payment, its caller should hear of it. Can a server appear twice in your list? */
function isRefusal(error: unknown) {
  const { cause } = error as { cause?: { code?: string } };
  return cause?.code === "ECONNREFUSED";
}

function failover(names: string[]) {
  const servers = names.map((name) => ({ name, open: 0, retryAt: 0 }));

  return async function forward(path: string) {
    // Servers that have refused lately come last.
    const byLoad = [...servers].sort((a, b) => a.open - b.open);
    const alive = byLoad.filter(({ retryAt }) => retryAt <= Date.now());
    const dead = byLoad;

    let refusal: unknown;
    for (const server of [...alive, ...dead]) {
      server.open++;
      try {
        const signal = AbortSignal.timeout(500);
        return await fetch(`http://${server.name}${path}`, { signal });
      } catch (error) {
        if (!isRefusal(error)) throw error;
        refusal = error;
        server.retryAt = Date.now() + 1000;
      } finally {
        server.open--;
      }
    }
    throw refusal;
  };
}

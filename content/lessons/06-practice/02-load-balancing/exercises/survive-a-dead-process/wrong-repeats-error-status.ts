/** A server that answers with an error has received the payment. Can you be sure that it has charged nothing? */
function isRefusal(error: unknown) {
  const { cause } = error as { cause?: { code?: string } };
  return cause?.code === "ECONNREFUSED";
}

function failover(names: string[]) {
  const servers = names.map((name) => ({ name, open: 0, retryAt: 0 }));

  return async function forward(path: string) {
    const byLoad = [...servers].sort((a, b) => a.open - b.open);
    const alive = byLoad.filter(({ retryAt }) => retryAt <= Date.now());
    const dead = byLoad.filter((server) => !alive.includes(server));

    let refusal: unknown;
    for (const server of [...alive, ...dead]) {
      server.open++;
      try {
        const signal = AbortSignal.timeout(500);
        const url = `http://${server.name}${path}`;
        const response = await fetch(url, { signal });
        if (response.ok) return response;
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

/** Many orders come here, and each may lose a message. Do they share a pause, a counter or a deadline? */
let pauseMs = 100;

async function checkout(order: string) {
  const headers = { "Idempotency-Key": order };
  while (true) {
    try {
      const signal = AbortSignal.timeout(500);
      const response = await fetch("http://bank/charges", { method: "POST", body: order, headers, signal });
      return await response.json();
    } catch {
      pauseMs *= 2;
      await sleep(pauseMs);
    }
  }
}

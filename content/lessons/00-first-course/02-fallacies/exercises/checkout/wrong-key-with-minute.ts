/** @like wrong-charges-again */
async function checkout(order: string) {
  while (true) {
    try {
      const key = `${order}-${Math.floor(Date.now() / 60_000)}`;
      const response = await fetch("http://bank/charges", {
        method: "POST",
        body: order,
        headers: { "Idempotency-Key": key },
        signal: AbortSignal.timeout(500),
      });
      return await response.json();
    } catch {}
  }
}

/** @like wrong-one-key-for-all */
async function checkout(order: string) {
  const key = order
    .toLowerCase()
    .replace(/[^a-z0-9]/g, "")
    .slice(0, 16);
  while (true) {
    try {
      const r = await fetch("http://bank/charges", {
        method: "POST",
        body: order,
        headers: { "Idempotency-Key": key },
        signal: AbortSignal.timeout(500),
      });
      return await r.json();
    } catch {}
  }
}

/** @evidence */
async function payFor(order: { id: number; cents: number }): Promise<"paid" | "declined"> {
  const today = new Date().toISOString().slice(0, 10);
  while (true) {
    const response = await fetch("http://bank/charges", {
      method: "POST",
      headers: { "Idempotency-Key": `${today} ${order.id}` },
      body: JSON.stringify({ cents: order.cents }),
      signal: AbortSignal.timeout(100),
    }).catch(() => null);
    if (response?.ok) return "paid";
    if (response?.status === 402) return "declined";
    await sleep(150);
  }
}

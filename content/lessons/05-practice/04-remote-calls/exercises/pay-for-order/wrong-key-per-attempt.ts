/**
 * The card was charged, and only the reply was lost. The shop needs that first result. How can the bank recognize
 * that the next request is the same payment?
 */
async function payFor(order: { id: number; cents: number }): Promise<"paid" | "declined"> {
  while (true) {
    const response = await fetch("http://bank/charges", {
      method: "POST",
      headers: { "Idempotency-Key": crypto.randomUUID() },
      body: JSON.stringify({ cents: order.cents }),
      signal: AbortSignal.timeout(100),
    }).catch(() => null);
    if (response?.ok) return "paid";
    if (response?.status === 402) return "declined";
    await sleep(100 + Math.random() * 100);
  }
}

/**
 * Time alone doesn't tell you whether the card was charged, and the order can stay pending. Which answers allow
 * your function to end?
 */
async function payFor(order: { id: number; cents: number }): Promise<"paid" | "declined"> {
  const deadline = Date.now() + 60_000;
  while (Date.now() < deadline) {
    const response = await fetch("http://bank/charges", {
      method: "POST",
      headers: { "Idempotency-Key": `order ${order.id}` },
      body: JSON.stringify({ cents: order.cents }),
      signal: AbortSignal.timeout(100),
    }).catch(() => null); // null after a timeout
    if (response?.ok) return "paid";
    if (response?.status === 402) return "declined";
    await sleep(100 + Math.random() * 100);
  }
  return "declined";
}

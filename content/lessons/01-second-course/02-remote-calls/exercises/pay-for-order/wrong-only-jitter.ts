/**
 * The bank gets too many requests in some seconds. How many can your loop send if all its pauses happen to be as
 * short as they can be?
 */
async function payFor(order: { id: number; cents: number }): Promise<"paid" | "declined"> {
  while (true) {
    const response = await fetch("http://bank/charges", {
      method: "POST",
      headers: { "Idempotency-Key": `order ${order.id}` },
      body: JSON.stringify({ cents: order.cents }),
      signal: AbortSignal.timeout(100),
    }).catch(() => null); // null after a timeout
    if (response?.ok) return "paid";
    if (response?.status === 402) return "declined";
    await sleep(Math.random() * 100);
  }
}

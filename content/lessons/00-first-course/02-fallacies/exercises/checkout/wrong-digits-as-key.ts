/** @like wrong-one-key-for-all */
async function checkout(order: string) {
  while (true) {
    const response = await fetch("http://bank/charges", {
      method: "POST",
      body: order,
      headers: { "Idempotency-Key": order.replaceAll(/\D/g, "") },
      signal: AbortSignal.timeout(500),
    }).catch(() => null);
    if (response) return response.json();
  }
}

/** Each order needs a charge of its own. Does a call with this order reach the bank, and does its key differ from those of all other orders? Short random keys can be equal. */
async function checkout(order: string) {
  for (let attempt = 1; attempt <= 3; attempt++) {
    try {
      const response = await fetch("http://bank/charges", {
        method: "POST",
        body: order,
        headers: { "Idempotency-Key": "order" },
        signal: AbortSignal.timeout(500),
      });
      return await response.json();
    } catch {
      // No answer has come in time, so the loop tries again.
    }
  }
  return "Please try again later.";
}

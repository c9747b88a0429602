/** @evidence */
const receipts = new Map();
const paidAt = new Map();

async function charge(key: string) {
  if (Date.now() - paidAt.get(key) > 30 * 60_000) {
    receipts.delete(key);
    paidAt.delete(key);
  }
  if (!receipts.has(key)) {
    receipts.set(key, null); // the payment is running
    receipts.set(key, await debit(key));
    paidAt.set(key, Date.now());
  }
  return receipts.get(key) ?? new Response("wait", { status: 409 });
}

// Takes the money each time it is called, and returns a receipt.
async function debit(key: string) {
  const request = { method: "POST", body: key };
  const response = await fetch("http://cards/debits", request);
  return response.json();
}

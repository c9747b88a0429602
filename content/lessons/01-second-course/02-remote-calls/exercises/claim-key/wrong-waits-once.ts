/** @evidence */
const receipts = new Map();

async function charge(key: string) {
  if (receipts.get(key) === null) await new Promise((resolve) => setTimeout(resolve, 5_000));
  if (!receipts.get(key)) {
    receipts.set(key, null);
    receipts.set(key, await debit(key));
  }
  return receipts.get(key);
}

// Takes the money each time it is called, and returns a receipt.
async function debit(key: string) {
  const request = { method: "POST", body: key };
  const response = await fetch("http://cards/debits", request);
  return response.json();
}

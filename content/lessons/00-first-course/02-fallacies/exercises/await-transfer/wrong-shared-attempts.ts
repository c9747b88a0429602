/** All waiting orders count in the same `attempts`, so several long waits use them up before the money arrives. */
let attempts = 0;

async function awaitTransfer(order: string) {
  attempts = 0;
  while (attempts < 120) {
    attempts += 1;
    const response = await fetch(`http://bank/transfers/${order}?wait`);
    if ((await response.json()) === "paid") return "thank you";
  }
  return "not paid";
}

/** A transfer can take ten minutes. Does each order go on asking until the bank says “paid”, however many others wait? */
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

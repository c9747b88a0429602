/** @like wrong-long-pause */
async function awaitTransfer(order: string) {
  for (let attempt = 1; ; attempt++) {
    const response = await fetch(`http://bank/transfers/${order}?wait`);
    if ((await response.json()) === "paid") return "thank you";
    await sleep(100 * attempt);
  }
}

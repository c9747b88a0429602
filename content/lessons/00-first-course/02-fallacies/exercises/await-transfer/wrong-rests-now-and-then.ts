/**
 * The money can arrive at any moment, also during a pause that comes only now and then. Does a call that waits at
 * the bank need any pause?
 */
async function awaitTransfer(order: string) {
  for (let calls = 1; ; calls++) {
    const response = await fetch(`http://bank/transfers/${order}?wait`);
    const status = await response.json();
    if (status === "paid") return "thank you";
    if (calls % 20 === 0) await sleep(5_000);
  }
}

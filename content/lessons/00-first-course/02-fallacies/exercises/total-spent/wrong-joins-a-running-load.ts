/** The bank can be slow, and Ann can pay meanwhile. Does each request ask the bank itself, and wait for the answer? */
let running: Promise<string> | null = null;
async function load() {
  let total = 0,
    page = 1;
  while (page !== null) {
    const a = await (await fetch(`http://bank/payments?page=${page}&size=100`)).json();
    for (const d of a.payments) total += d;
    page = a.nextPage;
  }
  return `${total} dollars`;
}
async function totalSpent() {
  running ??= load().finally(() => {
    running = null;
  });
  return await running;
}

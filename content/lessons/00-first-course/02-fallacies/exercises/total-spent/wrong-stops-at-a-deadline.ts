/** @like wrong-joins-a-running-load */
async function totalSpent() {
  const started = Date.now();
  let total = 0;
  let page = 1;
  while (page !== null && Date.now() - started < 650) {
    const url = `http://bank/payments?page=${page}&size=100`;
    const answer = await (await fetch(url)).json();
    for (const dollars of answer.payments) total += dollars;
    page = answer.nextPage;
  }
  return `${total} dollars`;
}

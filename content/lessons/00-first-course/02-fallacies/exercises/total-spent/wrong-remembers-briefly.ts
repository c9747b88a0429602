/** @like wrong-one-large-page */
let known = { total: 0, until: 0 };

async function totalSpent() {
  if (Date.now() < known.until) return `${known.total} dollars`;
  let total = 0;
  let page = 1;
  while (page !== null) {
    const url = `http://bank/payments?page=${page}&size=100`;
    const answer = await (await fetch(url)).json();
    for (const dollars of answer.payments) total += dollars;
    page = answer.nextPage;
  }
  known = { total, until: Date.now() + 400 };
  return `${total} dollars`;
}

/** @like wrong-joins-a-running-load */
async function totalSpent() {
  const signal = AbortSignal.timeout(10_000);
  let total = 0;
  let page = 1;
  while (page !== null) {
    const answer = await (await fetch(`http://bank/payments?page=${page}&size=100`, { signal })).json();
    for (const dollars of answer.payments) total += dollars;
    page = answer.nextPage;
  }
  return `${total} dollars`;
}

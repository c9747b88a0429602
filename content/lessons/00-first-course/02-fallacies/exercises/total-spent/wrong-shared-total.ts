/** While one request waits, another one runs, and both see the variables outside the function. Does each request add up a total of its own? */
let total = 0;
async function totalSpent() {
  total = 0;
  let page = 1;
  while (page !== null) {
    const answer = await (await fetch(`http://bank/payments?page=${page}&size=100`)).json();
    for (const dollars of answer.payments) total += dollars;
    page = answer.nextPage;
  }
  return `${total} dollars`;
}

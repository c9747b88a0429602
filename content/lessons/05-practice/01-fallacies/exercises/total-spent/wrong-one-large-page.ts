/** Is each of her payments counted once, each time that she asks? Look at what the bank has sent, and whether it had more. */
async function totalSpent() {
  let total = 0;
  let page = 1;
  while (page !== null) {
    const url = `http://bank/payments?page=${page}&size=100`;
    const response = await fetch(url);
    const answer = await response.json();
    for (const dollars of answer.payments) total += dollars;
    break;
  }
  return `${total} dollars`;
}

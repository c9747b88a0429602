/** Work out the total payout with this visit, and go through your code with these numbers. Where does it say no? */
function mayPay(dollars: number, paidOut: number, balance: number, limit: number) {
  return paidOut + dollars <= Math.min(balance, limit) && paidOut > 0;
}

/** @like wrong-limit-per-visit */
function mayPay(dollars: number, paidOut: number, balance: number, limit: number) {
  return dollars <= limit;
}

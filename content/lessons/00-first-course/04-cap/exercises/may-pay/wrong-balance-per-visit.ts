/** Earlier withdrawals count too: `balance` is what the account held at the cut, and `paidOut` says what has left the machine since. */
function mayPay(dollars: number, paidOut: number, balance: number, limit: number) {
  return dollars <= balance && paidOut + dollars <= limit;
}

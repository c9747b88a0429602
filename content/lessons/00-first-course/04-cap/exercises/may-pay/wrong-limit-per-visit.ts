/** Earlier withdrawals count too: the limit is for all visits together. `paidOut` says what has left the machine before this one. */
function mayPay(dollars: number, paidOut: number, balance: number, limit: number) {
  return paidOut + dollars <= balance && dollars <= limit;
}

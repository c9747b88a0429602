/** If Bob has emptied the account, the old balance is gone, and every dollar that the machine pays out is overdraft. How large may the payout be in all, with this withdrawal? */
function mayPay(dollars: number, paidOut: number, balance: number, limit: number) {
  return paidOut + dollars <= balance;
}

/**
 * Ann can come any number of times before the link is back. Does the machine's memory still count her first visit
 * after many others?
 */
const sumOf = (amounts: number[]) => amounts.reduce((sum, dollars) => sum + dollars, 0);

const cashMachine: CashMachine = {
  onCut: (balance) => ({ balance, payouts: [] }),
  onVisit(memory, { f, dollars }, limit) {
    const payouts = [...memory.payouts, f === "withdraw" ? dollars : -dollars];
    if (sumOf(payouts) > Math.min(memory.balance, limit)) return [memory, "refuse"];
    return [{ ...memory, payouts: payouts.slice(-10) }, "accept"];
  },
  onReconnect: (memory, bankBalance) => bankBalance - sumOf(memory.payouts),
};

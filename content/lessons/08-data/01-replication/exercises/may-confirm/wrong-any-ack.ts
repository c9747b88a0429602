/** B's answer about one order says nothing about another. What does A know about the lost one? */
function mayConfirm(order: number, acks: number[]): boolean {
  return acks.length > 0;
}

/** @like wrong-any-ack */
function mayConfirm(order: number, acks: number[]): boolean {
  return acks.length >= order;
}

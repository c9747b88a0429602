/** A sends each copy only once, so a gap in `acks` may stay forever. Does this order depend on the missing one? */
function mayConfirm(order: number, acks: number[]): boolean {
  return acks[order - 1] === order;
}

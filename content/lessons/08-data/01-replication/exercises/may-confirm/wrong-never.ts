/** Nothing has failed, so B has answered every copy. When can A find the number of an order in `acks`? */
function mayConfirm(order: number, acks: number[]): boolean {
  return false;
}

// A numbers the orders 1, 2, 3, and sends B one copy of each.
// B answers each copy that arrives with that order's number.
// `acks` lists the numbers that have come back to A so far.
//
// May A tell Ann that the order with this number is confirmed?
// If not, A asks again whenever a message arrives.
function mayConfirm(order: number, acks: number[]): boolean {
  return true;
}

function mayConfirm(order: number, acks: number[]): boolean {
  return acks.pop() === order;
}

function mayConfirm(order: number, acks: number[]): boolean {
  for (const ack of acks) {
    if (ack === order) return true;
  }
  return false;
}

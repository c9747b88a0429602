/** @evidence */
function accepts(token: number, largestSeen: number): boolean {
  const hasWrappedAround = largestSeen - token > 1_000;
  return token >= largestSeen || hasWrappedAround;
}

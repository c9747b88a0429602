/** @like wrong-only-the-previous */
function accepts(token: number, largestSeen: number): boolean {
  return token > 1 || largestSeen <= 1;
}

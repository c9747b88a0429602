/** A holder may write several times while it has the lock. Which token does its second write carry? */
function accepts(token: number, largestSeen: number): boolean {
  return token > largestSeen;
}

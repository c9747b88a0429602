/** The lock can change hands once or many times while a write is on its way. What do all outdated tokens have in common? */
function accepts(token: number, largestSeen: number): boolean {
  return token !== largestSeen - 1;
}

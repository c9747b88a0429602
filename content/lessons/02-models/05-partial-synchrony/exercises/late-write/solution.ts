// The storage calls this for each write, and saves it on `true`.
// token: the number of the writer's grant, which is 1 for the first
//   holder of the lock, 2 for the second, and so on
// largestSeen: the largest token among the saved writes, or 0
// Decide by these two alone, without a global variable.
function accepts(token: number, largestSeen: number): boolean {
  return token >= largestSeen;
}

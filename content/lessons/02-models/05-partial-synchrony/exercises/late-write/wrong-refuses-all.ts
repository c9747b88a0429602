/** A storage that refuses the newest holder keeps old work forever. Which writes can do no harm? */
function accepts(token: number, largestSeen: number): boolean {
  return false;
}

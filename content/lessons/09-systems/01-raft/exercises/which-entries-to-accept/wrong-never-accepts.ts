/** A follower that has the previous entry must accept, whatever comes after it in its log. Which element of `log` is the entry at `previousIndex`? */
function acceptsEntries(log: number[], previousIndex: number, previousTerm: number): boolean {
  return false;
}

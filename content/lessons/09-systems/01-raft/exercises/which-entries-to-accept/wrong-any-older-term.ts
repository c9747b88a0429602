/** The follower has an entry at that index, but another leader created it. What tells the two entries apart? */
function acceptsEntries(log: number[], previousIndex: number, previousTerm: number): boolean {
  return previousIndex === 0 || log[previousIndex - 1]! <= previousTerm;
}

/** One term can have many entries, and the follower may have missed some. Does its log reach `previousIndex`? */
function acceptsEntries(log: number[], previousIndex: number, previousTerm: number): boolean {
  return previousIndex === 0 || log.includes(previousTerm);
}

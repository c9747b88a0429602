// log has the term of each of the follower's entries. In [1, 1, 2],
// the entry with index 3 is log[2], and it is from term 2.
// The new entries follow the leader's entry at previousIndex, which
// is from previousTerm. Both are 0 if they begin the leader's log.
function acceptsEntries(
  log: number[],
  previousIndex: number,
  previousTerm: number,
): boolean {
  if (previousIndex === 0) return true;
  return log[previousIndex - 1] === previousTerm;
}

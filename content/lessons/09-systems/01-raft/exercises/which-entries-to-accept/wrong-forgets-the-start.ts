/** No log has an entry at index 0. Can two logs differ before their first entry? */
function acceptsEntries(log: number[], previousIndex: number, previousTerm: number): boolean {
  return log[previousIndex - 1] === previousTerm;
}

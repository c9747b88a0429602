/** @like wrong-never-accepts */
function acceptsEntries(log: number[], previousIndex: number, previousTerm: number): boolean {
  return previousIndex === 0 || (log.length === previousIndex && log.at(-1) === previousTerm);
}

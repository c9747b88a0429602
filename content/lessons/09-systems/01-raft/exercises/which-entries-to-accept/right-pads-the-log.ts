function acceptsEntries(log: number[], previousIndex: number, previousTerm: number): boolean {
  log.unshift(0);
  return previousIndex < log.length && log[previousIndex] === previousTerm;
}

/** The loop of every search. It divides one budget among sources of plays or scenarios. */

export type Source = {
  /** A source gets its turn when it has spent least, measured by this share. */
  readonly share: number;
  readonly spent: number;
};

/**
 * Lets the sources try their next play or scenario for as long as the search goes on.
 * @param tryNext returns false if the source has no more
 */
export function takeTurns<One extends Source>(
  sources: readonly One[],
  goesOn: () => boolean,
  tryNext: (source: One) => boolean,
): void {
  let left = [...sources];
  while (left.length > 0 && goesOn()) {
    const source = left.reduce((a, b) => (b.spent / b.share < a.spent / a.share ? b : a));
    if (!tryNext(source)) left = left.filter((other) => other !== source);
  }
}

/**
 * Your rounds are enough for two crashes, but each further crash can spoil another one. How does their number depend on
 * `f`?
 */
const howMany = (f: number) => 3;
const tells = (own: number, known: readonly number[]) => known;

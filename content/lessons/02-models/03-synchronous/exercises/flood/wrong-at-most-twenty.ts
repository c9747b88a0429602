/**
 * Each further crash can spoil one more round, however many there are. Does `howMany` keep growing with f?
 */
const howMany = (f: number) => Math.min(f + 1, 20);

const tells = (own: number, known: readonly number[]) => known;

/** @like wrong-at-most-twenty */
const howMany = (f: number) => Math.min(f + 1, 4);

const tells = (own: number, known: readonly number[]) => known;

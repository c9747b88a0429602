/**
 * The nodes send more messages than necessary. After a round without a crash, no node learns anything new. After how
 * many rounds must there have been one?
 */
const howMany = (f: number) => 2 * f + 1;
const tells = (own: number, known: readonly number[]) => known;

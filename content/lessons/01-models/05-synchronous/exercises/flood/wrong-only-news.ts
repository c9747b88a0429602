/** In the first round, a node that votes 0 does not send this vote. How can the others learn of it? */
const howMany = (f: number) => f + 1;
const tells = (own: number, known: readonly number[]) => known.filter((vote) => vote !== own);

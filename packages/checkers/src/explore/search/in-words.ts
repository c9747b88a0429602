import { groupDigits } from "@lightcone/simulation/parts";

/** A count with commas between its thousands. */
export const inWords = groupDigits;

/** A count with its noun: "1 state", "1,111 states". */
export const counted = (count: number, thing: string): string =>
  `${inWords(count)} ${thing}${count === 1 ? "" : "s"}`;

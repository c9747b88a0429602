/** A transaction's id: the epoch of the primary that broadcast it, and a counter that restarts in each epoch. */
export type Zxid = readonly [epoch: number, counter: number];

export const first: Zxid = [0, 0];

/** Compares the epochs, and then the counters. */
export const isAfter = (a: Zxid, b: Zxid): boolean => a[0] > b[0] || (a[0] === b[0] && a[1] > b[1]);

export const isSame = (a: Zxid, b: Zxid): boolean => a[0] === b[0] && a[1] === b[1];

/** The next zxid that a primary assigns in its epoch. */
export const next = (last: Zxid, inEpoch: number): Zxid => [inEpoch, last[0] === inEpoch ? last[1] + 1 : 1];

/** After the first states, one state in this many is checked. */
const stride = 64;

/** Whether to spot-check the state with this number: all of the first ones, then one in every `stride`. */
export const isSpotChecked = (number: number, first: number): boolean =>
  number < first || number % stride === 0;

/** The number of the next state after this one that is spot-checked. */
export const nextSpotCheck = (number: number, first: number): number =>
  number + 1 < first ? number + 1 : number + stride - (number % stride);

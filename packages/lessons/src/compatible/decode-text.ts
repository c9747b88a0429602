/** The released names of `lightcone/lessons/decode-text`. This list is frozen: only its paths may change. */
export { decodeText, encodingOf } from "../files/decode-text.ts";

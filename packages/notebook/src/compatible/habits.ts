/** The released names of `lightcone/notebook/habits`. This list is frozen: only its paths may change. */
export { withExpectedTypes } from "../habits/expected-types.ts";
export { type LanguageHint, languageHints } from "../habits/hints.ts";

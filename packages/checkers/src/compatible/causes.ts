/** The released names of `lightcone/checkers/causes`. This list is frozen: only its paths may change. */
export { type Cause, causesOf } from "../causes/causes.ts";
export { leadingName, participantName } from "../causes/participant-name.ts";

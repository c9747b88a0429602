/** The released names of `lightcone/notebook/inputs`. This list is frozen: only its paths may change. */
export { type Input, inputCell, inputId, inputNameOf, type InputValue } from "../inputs.ts";

/** The released names of `lightcone/lessons/lenient-types`. This list is frozen: only its paths may change. */
export { missingAnnotations, untypedProtocols } from "../lenient-types.ts";

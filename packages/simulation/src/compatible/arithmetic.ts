/** The released names of `lightcone/simulation/arithmetic`. This list is frozen: only its paths may change. */
export { cos, sin, tan } from "../arithmetic/circular.ts";
export { exp, expm1 } from "../arithmetic/exponential.ts";
export { acosh, asinh, atanh, cosh, sinh, tanh } from "../arithmetic/hyperbolic.ts";
export { acos, asin, atan, atan2 } from "../arithmetic/inverse-circular.ts";
export { log, log10, log1p, log2 } from "../arithmetic/logarithm.ts";
export { pow } from "../arithmetic/power.ts";
export { cbrt, hypot } from "../arithmetic/roots.ts";

/** Reads the results of checks. It has neither their sentences nor the code that draws them. */
export { argumentsOf, readPrints, readThrown } from "./failure/details.ts";
export { failingRunOf, type Finding, firstFailureOf, readFinding } from "./failure/finding.ts";
export { findingOfAnswer, narrowedToAnswer, type OwnCode } from "./failure/own-code.ts";

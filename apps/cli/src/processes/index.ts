/** Tests programs that speak Maelstrom's protocol. `lightcone test` is built on it. */
export { type Result, resultEntry, resultOf, resultPage, resultText, titleOf } from "./report/result.ts";
export { isFlawless, seriesText, untestedIn } from "./report/series.ts";
export { type Recording, runTest } from "./run-test.ts";

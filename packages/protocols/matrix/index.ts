/** The matrix shows which agreement protocols survive which models. */
export type { Attack } from "./attacks.ts";
export type { Entry, Finding } from "./entry.ts";
export { type Asked, attackOn, entryOf, execution, matrix } from "./record.ts";
export { type Failures, failures, type Setting, type Size, type Timing, timings } from "./settings.ts";
export { boundOf } from "./table-one.ts";
export { type Cell, evidenceFor, type Table, tableOf, tableOne, verdictOf } from "./table.ts";

/** An internal entry point, for code that finds failing runs itself and reports them as `judge` does. */
import { shrink } from "../shrink/shrink.ts";
import type { Outcome } from "./finding.ts";
import type { Finding } from "./judgment.ts";
import { runCheck } from "./run-check.ts";

export { capitalize } from "./account.ts";
export { Failure, type Outcome, Passed, untested } from "./finding.ts";
export { minimize } from "../shrink/minimize.ts";
export { judgmentOf, judgmentOfProbes } from "./judgment-of.ts";
export type { Judgment } from "./judgment.ts";

export const findingOf = (id: string, sentence: string, outcome: Outcome): Finding =>
  runCheck(id, sentence, () => outcome, shrink, "outside runs");

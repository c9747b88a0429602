import type { Run } from "../runs/run.ts";
import { executionOf } from "./execution-of.ts";
import type { Execution } from "./execution.ts";

/** The execution that shows a failing run. It includes the event `at`: by default the first violation, or else the last event. */
export const failurePictureOf = (
  run: Run,
  at = run.violations[0]?.event ?? run.trace.length - 1,
): Execution => executionOf(run, { limit: Math.max(2_000, at + 1) });

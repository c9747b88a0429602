import type { Run } from "../runs/run.ts";
import { type ExecutionLimits, executionOf } from "./execution-of.ts";
import type { Execution } from "./execution.ts";

/** The share of an excerpt before the event that it is about. */
const before = 0.8;

/**
 * The execution that shows a failing run. It includes the event `at`: by default the first violation, or else the last
 * event. If the beginning of the run within the limits does not reach that event, it is an excerpt around it.
 */
export function failurePictureOf(
  run: Run,
  at = run.violations[0]?.event ?? run.trace.length - 1,
  limits: ExecutionLimits = {},
): Execution {
  const wanted = Math.min(at, run.trace.length - 1);
  for (let from = 0; ;) {
    const execution = executionOf(run, { ...limits, from });
    const end = (execution.skipped ?? 0) + execution.events.length;
    if (wanted < end) return execution;
    from = wanted - Math.floor((end - from) * before);
  }
}

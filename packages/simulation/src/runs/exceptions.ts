import { culpritOf, type RunException, textOfError } from "../engine/exception.ts";
import { type FailedStep, failedStep, rememberStoppedRun, stoppedRun } from "../engine/stopped-runs.ts";
import { Mistake } from "../values/mistake.ts";
import { capturePrints } from "./prints.ts";
import { replay } from "./replay.ts";
import type { Run } from "./run.ts";

/**
 * The run that an error ended, up to the event whose handler threw it; null if no handler did. The run's `exception`
 * names the seed, the node and its state. You can show, replay and shrink the run like one with any other violation.
 *
 * @example
 * const _empty: number[][] = [];
 * const _faulty = defineProtocol({ name: "faulty", init: () => [_empty[0]!.length], onMessage: {}, onTimer: {} });
 * let _stopped = null;
 * try {
 *   simulate(_faulty, { nodes: 2, model: systemModel({ timing: asynchronous() }) });
 * } catch (error) {
 *   _stopped = runOf(error);
 * }
 * _stopped?.exception?.handler;
 */
export function runOf(error: unknown): Run | null {
  const run = stoppedRun(error);
  if (run === null || run.options.trace) return run;
  const traced = capturePrints(() => replay(run)).value;
  if (traced.exception === null) return null; // a handler is not pure
  rememberStoppedRun(error, traced);
  return traced;
}

/** The result of a simulation. If a handler throws, it is the run up to the exception. */
export function untilException(simulation: () => Run): Run {
  try {
    return simulation();
  } catch (error) {
    const stopped = runOf(error);
    if (stopped === null) throw error;
    return stopped;
  }
}

/** Whether both runs end with the same error in the same handler. Numbers and nodes in its message may differ. */
export function isSameException(a: Run, b: Run): boolean {
  const names = new Set([...a.names, ...b.names]);
  const kindOf = ({ handler, text }: RunException) =>
    `${handler} ${text.replaceAll(/[\w-]+/g, (word) => (names.has(word) || /\d/.test(word) ? "_" : word))}`;
  return a.exception !== null && b.exception !== null && kindOf(a.exception) === kindOf(b.exception);
}

/** An exception as a sentence, with its seed, time, node and handler. */
export function describeException(exception: RunException): string {
  const { seed, timeMs, node, text, error } = exception;
  const isFrozen = error instanceof Mistake && error.detail?.code === "changed-input";
  return `With seed ${seed}, at ${timeMs} ms, ${culpritOf(exception)} at node ${node} throws ${text}${/[.?]$/.test(text) ? "" : "."}${isFrozen ? frozenAdvice : ""}`;
}

/** The engine's error does not say whether the frozen value was an argument or a variable of the program. */
const frozenAdvice = " Values outside the state must not change either: real nodes share no memory.";

/** An error as plain data. Its text and its stack depend on the JavaScript engine. */
export type Thrown = {
  readonly text: string;
  readonly stack: string;
  /** Missing if the error was thrown outside of a run or an exploration. */
  readonly during?: FailedStep & Partial<Pick<RunException, "seed" | "event" | "timeMs">>;
};

/** Describes a caught error. `run` is the run that shows it, which may be a shrunk one. */
export function thrownOf(caught: unknown, run: Run | null = stoppedRun(caught)): Thrown {
  if (!run?.exception) {
    const during = failedStep(caught);
    return { text: textOfError(caught), stack: stackOf(caught), ...(during && { during }) };
  }
  const { error, text, isInService: _, ...during } = run.exception;
  return { text, stack: stackOf(error), during: { ...during, handler: culpritOf(run.exception) } };
}

function stackOf(error: unknown): string {
  const stack = (error as { stack?: unknown } | null | undefined)?.stack;
  return typeof stack === "string" ? stack : "";
}

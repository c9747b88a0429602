import type { SimulateOptions } from "../engine/options.ts";
import { withoutPrints } from "../engine/printing.ts";
import { type Meter, simulate } from "../engine/simulate.ts";
import { requireOptions } from "../values/mistake.ts";
import type { Protocol } from "../protocol/protocol.ts";
import { storyOf } from "../trace/story.ts";
import { Mistake } from "../values/mistake.ts";
import type { Run } from "./run.ts";

/** The options that give this run again, with a trace. */
export function optionsOf(run: Run): SimulateOptions {
  const options = (run as Partial<Run> | null)?.options;
  if (!options)
    throw new Mistake(
      "Only a run has options to repeat: give the result of simulate. An execution, such as a finding's shows.data, is only a picture of a run. To repeat a failure of testService, give it the finding's seed.",
    );
  const { nodes, model, faults, byzantine, versions, workload, seed, untilMs, maxEvents } = options;
  return {
    nodes,
    model,
    faults,
    byzantine,
    versions,
    ...(workload ? { workload } : {}),
    ...(options.requests && { requests: options.requests }),
    seed,
    ...(options.choiceSeed !== undefined && { choiceSeed: options.choiceSeed }),
    until: { timeMs: untilMs, events: maxEvents },
    ...(options.onException && { onException: options.onException }),
  };
}

/**
 * Repeats a run: the same protocol, options and seed give the same run. A cell prints its lines only if it shows the new run.
 *
 * @example
 * const _options = { nodes: 2, model: systemModel({ timing: asynchronous() }), until: { timeMs: 300 } };
 * replay(simulate(ping(), _options), { until: { timeMs: 600 } }); // the same run, but longer
 */
export const replay = <State>(
  run: Run<State>,
  changes: Partial<SimulateOptions> = {},
  meter?: Meter,
): Run<State> => {
  requireOptions(changes ?? {}, ["seed"], "replay");
  return withoutPrints(() =>
    simulate(
      run.protocol as unknown as Protocol<State, { type: string }, string>,
      { ...optionsOf(run), ...changes },
      meter,
    ),
  );
};

/** The first difference between two runs that should be equal: the event, its description in each run, and advice. */
export type Difference = {
  readonly event: number;
  readonly first: string;
  readonly second: string;
  readonly advice: string;
};

const advice =
  "The same run went two ways, so a handler is not pure: it draws chance, reads a clock of the machine, or keeps something outside its state. Ask for chance with `choose` or a delay between two bounds, read `clock` of the context, and keep the rest in the state.";

/**
 * Repeats a run and compares the two. Returns null if they are equal. If not, a handler is not pure: it draws random
 * numbers, reads a real clock, or keeps something outside its state.
 *
 * @example
 * const _options = { nodes: 2, model: systemModel({ timing: asynchronous() }), until: { timeMs: 300 } };
 * selfCheck(simulate(ping(), _options)); // null, because all handlers are pure
 */
export function selfCheck(run: Run): Difference | null {
  const again = replay(run);
  if (again.fingerprint === run.fingerprint) return null;
  const first = storyOf(run).split("\n");
  const second = storyOf(again).split("\n");
  const event = first.findIndex((line, i) => line !== second[i]);
  if (event >= 0) return { event, first: first[event]!, second: second[event] ?? "(nothing)", advice };
  const state = run.trace.events.state.findIndex(
    (value, i) => JSON.stringify(value) !== JSON.stringify(again.trace.events.state[i]),
  );
  const text = (of: Run) =>
    `${storyOf(of).split("\n")[state] ?? "(nothing)"} → ${JSON.stringify(of.trace.events.state[state])}`;
  return { event: Math.max(0, state), first: text(run), second: text(again), advice };
}

import type { NodeId } from "../protocol/protocol.ts";
import { executionOf } from "../trace/execution-of.ts";
import type { Execution, ExecutionCaption } from "../trace/execution.ts";
import { readExecution } from "../trace/read-execution.ts";
import { Mistake } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";
import { type CaptionEvent, described, type Fields, timeOrder } from "../views/caption-event.ts";
import { Run } from "./run.ts";

/** One step of a guided run. */
export type Caption<State> = {
  /** Plain text, or a function that writes it for the event that was found. */
  readonly text: string | ((event: CaptionEvent<State>) => string);
  /** Recognizes the event. A condition that throws counts as false. */
  readonly when: (event: CaptionEvent<State>) => boolean | undefined;
};

/**
 * Returns the same run with captions that the reader steps through. Each caption belongs to the first event after the
 * previous caption's event that satisfies its condition. The page leaves out a caption that finds no event, and
 * `lightcone check` reports it.
 *
 * @example
 * const _options = { nodes: 2, model: systemModel({ timing: asynchronous() }), until: { timeMs: 300 } };
 * guided(simulate(ping(), _options), [
 *   { text: "B learns that A is alive.", when: ({ node, from }) => node === "B" && from === "A" },
 *   { text: ({ timeMs }) => `The answer arrives at ${timeMs} ms.`, when: ({ from }) => from === "B" },
 * ]);
 */
export function guided<State>(run: Run<State>, captions: readonly Caption<State>[]): Run<State>;
export function guided<State = Fields>(execution: Execution, captions: readonly Caption<State>[]): Execution;
export function guided<State>(
  run: Run<State> | Execution,
  captions: readonly Caption<State>[],
): Run<State> | Execution {
  checkCaptions(captions);
  if (run instanceof Run) return run.withCaptions(placed(executionOf(run, { limit: Infinity }), captions));
  const execution = readExecution(run);
  if (execution === null)
    throw new Mistake("guided needs a run first: give the result of simulate, or an execution.");
  return { ...execution, captions: placed(execution, captions) };
}

const example = '{ text: "A times out.", when: ({ kind }) => kind === "timer" }';

function checkCaptions<State>(captions: readonly Caption<State>[]): void {
  if (!Array.isArray(captions)) throw new Mistake(`guided takes a list of captions: [${example}].`);
  for (const [place, caption] of captions.entries()) {
    const where = `Caption ${place + 1}`;
    if (typeof caption === "object") checkedOptions(where, caption ?? {}, ["text", "when"]);
    if (typeof caption?.when !== "function" || !["string", "function"].includes(typeof caption.text))
      throw new Mistake(`${where} needs a text and a condition, such as ${example}.`);
  }
}

function placed<State>(execution: Execution, captions: readonly Caption<State>[]): ExecutionCaption[] {
  const { events, nodes, clients } = execution;
  const order = timeOrder(execution);
  let previous = { rank: -1, states: {} as Record<NodeId, State> };
  return captions.map(({ text, when }) => {
    const states = { ...previous.states };
    let thrown = {};
    for (let rank = previous.rank + 1; rank < order.length; rank++) {
      const event = order[rank]!;
      const { node, after } = events[event]!;
      if (node < nodes.length - clients) states[nodes[node]!] = execution.states[after] as State;
      const seen = { ...described<State>(execution, event), states, isLast: rank === order.length - 1 };
      try {
        if (!when(seen)) continue;
        const found = { text: typeof text === "string" ? text : String(text(seen)), event };
        previous = { rank, states };
        return found;
      } catch (error) {
        thrown = { error: String(error) };
      }
    }
    return { text: typeof text === "string" ? text : "", event: null, ...thrown };
  });
}

import type { NodeId } from "../protocol/protocol.ts";
import { linksOf } from "../trace/execution-links.ts";
import { executionOf } from "../trace/execution-of.ts";
import type { EventKind, Execution, ExecutionCaption, Fate, Value } from "../trace/execution.ts";
import { readExecution } from "../trace/read-execution.ts";
import { Mistake, refuseUnknownKeys } from "../values/mistake.ts";
import { Run } from "./run.ts";

type Fields = { readonly [field: string]: Value | undefined };
type Message = Fields & { readonly type: string };

/** An event, and the states just after it, as a caption sees them. */
export type CaptionEvent<State> = {
  readonly kind: EventKind;
  readonly node: NodeId;
  readonly timeMs: number;
  /** The message that the node received, and its sender. */
  readonly message: Message | null;
  readonly from: NodeId | null;
  /** The name of the timer that fired, followed by its key if it has one. */
  readonly timer: string | null;
  /** The messages that the event sent, and what will happen to each. */
  readonly sent: readonly { readonly to: NodeId; readonly message: Message; readonly fate: Fate }[];
  /** The node's state before the event (null at its start) and after it. A client has a state of its own type. */
  readonly before: State | null;
  readonly state: State;
  /** The states of the nodes that have started, by name, without the clients. */
  readonly states: Readonly<Record<NodeId, State>>;
  /** The properties that this event is the first to violate. */
  readonly violates: readonly string[];
  readonly isLast: boolean;
};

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
    if (typeof caption === "object") refuseUnknownKeys(caption ?? {}, ["text", "when"], where);
    if (typeof caption?.when !== "function" || !["string", "function"].includes(typeof caption.text))
      throw new Mistake(`${where} needs a text and a condition, such as ${example}.`);
  }
}

function placed<State>(execution: Execution, captions: readonly Caption<State>[]): ExecutionCaption[] {
  const { events, nodes, clients } = execution;
  const order = [...events.keys()].sort((a, b) => events[a]!.at - events[b]!.at || a - b);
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

function described<State>(execution: Execution, event: number) {
  const { nodes, states, messages, envelopes, violations } = execution;
  const { kind, node, at, envelope, timer = null, before, after } = execution.events[event]!;
  const received = envelopes[envelope ?? -1];
  return {
    kind,
    node: nodes[node]!,
    timeMs: at / 1_000,
    message: received ? (messages[received.message] as Message) : null,
    from: received ? nodes[received.from]! : null,
    timer,
    sent: (linksOf(execution).sent[event] ?? []).map((index) => {
      const { to, message, fate } = envelopes[index]!;
      return { to: nodes[to]!, message: messages[message] as Message, fate };
    }),
    before: before === null ? null : (states[before] as State),
    state: states[after] as State,
    violates: violations.filter((violation) => violation.event === event).map(({ property }) => property),
  };
}

import { resumedAtIn } from "../protocol/live.ts";
import type { EventKind, Execution, ExecutionEvent, Value } from "../trace/execution.ts";
import { serviceTimerText } from "../trace/live-story.ts";

type Words = (event: ExecutionEvent, execution: Execution) => string;

/** The words for each kind of event in an export. */
const words: { readonly [Kind in EventKind]: Words } = {
  start: () => "starts",
  message({ envelope }, { envelopes, messages, nodes }) {
    const { from, message } = envelopes[envelope!]!;
    return `receives ${describeMessage(messages[message]!)} from ${nodes[from]}`;
  },
  timer: ({ timer, after }, { states }) =>
    resumedAtIn(states[after]) === undefined ? `timer ${timer}` : serviceTimerText(timer!),
  crash: () => "crashes",
  restart: () => "restarts",
  sync: () => "has written to disk",
  pause: () => "pauses",
};

/** Describes an event without its time and node: `receives Ping {"round":1} from A`. */
export const describeEvent: Words = (event, execution) => words[event.kind](event, execution);

/** The message's type followed by its other fields. A message without a type is written as JSON. */
export function describeMessage(message: Value): string {
  if (typeof message !== "object" || message === null || !("type" in message)) return JSON.stringify(message);
  const { type, ...fields } = message;
  if (typeof type !== "string") return JSON.stringify(message);
  return Object.keys(fields).length > 0 ? `${type} ${JSON.stringify(fields)}` : type;
}

/** The label and the look of each message in a sequence diagram. */
import { isRecord, once } from "@lightcone/base";
import type { Execution, Value } from "@lightcone/simulation";
import { httpText } from "@lightcone/simulation/parts";
import { counts, isOffLink } from "../../game/allowed-faults.ts";
import { messageLabels, messageType } from "../../words/message.ts";
import { readable } from "../../words/visible.ts";
import { labelsOf } from "../labels.ts";
import type { Staging } from "../staging.ts";

export const isGame = ({ execution: { appearance }, focus }: Staging): boolean =>
  focus === null && (appearance?.goal !== undefined || appearance?.moves !== undefined);

const wordedLabels = once(labelsOf);

/** The author's label, or else the message with its values. A game calls a message as its moves do. */
export function arrowLabel(staging: Staging, envelope: number): string {
  const { envelopes, messages } = staging.execution;
  const { message } = envelopes[envelope]!;
  const worded = wordedLabels(staging)[message];
  if (isGame(staging)) return worded ? readable(worded, 60) : messageType(messages[message]!);
  return worded ? withBody(worded, messages[message]!) : messageLabels(messages[message]!)[0]!;
}

const LONGEST_BODY = 24;

/** The usual label of a service's message has only its request line or its status. A short body is often the point. */
function withBody(worded: string, message: Value): string {
  const label = readable(worded, 60);
  if (httpText(message) === null) return label;
  const { request, status, body } = message as { request?: string; status?: number; body?: Value };
  if (typeof body !== "string" || body === "" || body.length > LONGEST_BODY) return label;
  const isUsual =
    (worded === request && !label.endsWith("…")) || new RegExp(`^${status} [A-Z][A-Za-z ]*$`).test(label);
  return isUsual ? `${label}: ${readable(body, LONGEST_BODY)}` : label;
}

const LONGEST_KEY = 16;

/** The header that the code has added to a call, such as its key. Of several, one whose value changes in the run is chosen. */
export function headerWords({ execution }: Staging, envelope: number): string {
  const own = headersOf(execution.messages[execution.envelopes[envelope]!.message]!);
  const [name, value] = own.find(([each]) => changingHeaders(execution).has(each)) ?? own[0] ?? [];
  if (name === undefined) return "";
  // Keys often begin alike, and differ in a counter or a time at their end.
  const end = value!.length > LONGEST_KEY ? `…${value!.slice(-LONGEST_KEY / 2)}` : value!;
  // A label has little room, so "idempotency-key" becomes "key".
  return `${readable(name.split("-").at(-1)!, 24)}: ${readable(end, LONGEST_KEY)}`;
}

function headersOf(message: Value): [string, string][] {
  const { request, headers } = Object(message) as { request?: string; headers?: unknown };
  if (request === undefined || httpText(message) === null || !isRecord(headers)) return [];
  return Object.entries(headers).flatMap(([name, value]) =>
    name === "content-type" ? [] : [[name, String(value)]],
  );
}

const changingHeaders = once(({ messages }: Execution) => {
  const byName = Map.groupBy(messages.flatMap(headersOf), ([name]) => name);
  return new Set(
    [...byName].filter(([, all]) => all.some(([, value]) => value !== all[0]![1])).map(([name]) => name),
  );
});

/** Whether the rules of a game may let the reader lose or delay a message. */
export function isInPlay(staging: Staging, envelope: number): boolean {
  const { execution } = staging;
  const type = messageType(execution.messages[execution.envelopes[envelope]!.message]!);
  const isNamed = counts(staging, "lose", type) || counts(staging, "delay", type);
  return isGame(staging) && isNamed && !isOffLink(execution, envelope);
}

const struckIn = once(({ execution }: Staging) => new Set(execution.faults?.map(({ envelope }) => envelope)));

/** Whether a fault has struck a message. */
export const isStruck = (staging: Staging, envelope: number): boolean => struckIn(staging).has(envelope);

/** The sizes in bytes from which an arrow is one step thicker. */
const SIZES = [2_000, 10_000, 50_000];

/** From 0 for an ordinary message to 3 for a huge one. */
export function weightOf({ execution }: Staging, envelope: number): number {
  const { length } = JSON.stringify(execution.messages[execution.envelopes[envelope]!.message]);
  return SIZES.filter((size) => length >= size).length;
}

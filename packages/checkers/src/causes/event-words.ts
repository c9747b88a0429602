import { pauseMsIn } from "@lightcone/base";
import type { Execution, ExecutionEnvelope, Value } from "@lightcone/simulation";
import { resumedAtIn } from "@lightcone/simulation/parts";
import { firingWords, messageWords, ms, proxyWords, sideWords } from "../shrink/story/words.ts";
import { type Change, changesOf, splitChange } from "./changes.ts";
import { isLost } from "./missed-messages.ts";
import { participantName } from "./participant-name.ts";
import { isAtService, isFact } from "./async-events.ts";

const mostChanges = 3;
/** In characters. A change shows two values in one line, so each gets less room than a new value or a message. */
const longest = { changed: 44, single: 110, word: 24 };
/** A message that took at least this long, in microseconds, is told with the time of its sending. */
export const late = 50_000;

/**
 * An event and the changes that it made, in one line. The bookkeeping of clients is left out. `missed` is a message
 * of the event that did not arrive in time.
 */
export function eventWords(execution: Execution, event: number, missed?: ExecutionEnvelope): string {
  const resumedAt = resumedAtIn(execution.states[execution.events[event]!.after]);
  const changes = changesWords(execution, event);
  const changed = changes === "" ? "" : `: ${changes}`;
  const sent = missed ? `; ${missing(execution, missed)}` : changed === "" ? sending(execution, event) : "";
  const site = ["message", "timer"].includes(execution.events[event]!.kind) ? resumedAt : null;
  const continued = site ? `, and continues at ${site}` : "";
  return (
    happening(execution, event) +
    crashTime(execution, event) +
    pauseLength(execution, event) +
    limitLength(execution, event) +
    continued +
    changed +
    sent
  );
}

/** The changes that an event made at a server, such as `term 1 → 2`. Those of an async service are its reports. */
export function changesWords(execution: Execution, event: number): string {
  const isClient = execution.events[event]!.node >= execution.nodes.length - execution.clients;
  const changes = (isClient ? [] : changesOf(execution, event))
    .filter((change) => !isAtService(execution, event) || isFact(change))
    .flatMap(narrowChange)
    .sort((a, b) => rankOf(a) - rankOf(b));
  const told = changes.slice(0, mostChanges).map(changeWords);
  if (changes.length > mostChanges) told.push(`and ${changes.length - mostChanges} more`);
  return told.join(", ");
}

/** A restart names the time of its crash, so that the crash needs no line of its own. */
function crashTime({ events }: Execution, event: number): string {
  const { kind, node } = events[event]!;
  if (kind !== "restart") return "";
  const crash = events.findLast((other, i) => i < event && other.node === node && other.kind === "crash");
  return crash ? ` at ${ms(crash.at)}` : "";
}

/** The pause of an async service may last for minutes, so it names its length. */
function pauseLength({ events, states, faults }: Execution, event: number): string {
  const { kind, after } = events[event]!;
  if (kind !== "pause" || resumedAtIn(states[after]) === undefined) return "";
  const [pauseMs] = (faults ?? []).flatMap((fault) =>
    fault.event === event ? (pauseMsIn(fault.words) ?? []) : [],
  );
  return pauseMs === undefined ? "" : ` for ${pauseMs} ms`;
}

/** A service may have several time limits. Its clock may drift, so the length is rounded. */
function limitLength(execution: Execution, event: number): string {
  if (!execution.events[event]!.timer?.startsWith("timeout") || !isAtService(execution, event)) return "";
  const timer = execution.timers.find(({ firedBy }) => firedBy === event);
  return timer ? ` of ${Number(((timer.dueAt - timer.setAt) / 1000).toPrecision(3))} ms` : "";
}

export function cutWords(cut: Execution["cuts"][number], nodes: readonly string[]): string {
  const from = sideWords(cut.from, nodes);
  const to = sideWords(cut.to, nodes);
  const what = cut.both ? `separates ${from} from ${to}` : `blocks messages from ${from} to ${to}`;
  return `a partition ${what}${cut.until === null ? "" : `, until ${ms(cut.until)}`}`;
}

/** An event without its time and its data: "B receives Vote from C". */
export function briefEventWords(execution: Execution, event: number): string {
  const { kind, node, envelope } = execution.events[event]!;
  const delivered = execution.envelopes[envelope ?? -1];
  if (kind !== "message" || !delivered) return happening(execution, event);
  const receiver = participantName(execution.nodes[node]!);
  const sender = participantName(execution.nodes[delivered.from]!);
  return `${receiver} receives ${typeOf(execution, delivered)} from ${sender}`;
}

/** Such as "Copy from A to B". */
function messageName(execution: Execution, envelope: ExecutionEnvelope): string {
  const { nodes } = execution;
  return `${typeOf(execution, envelope)} from ${nodes[envelope.from]} to ${nodes[envelope.to]}`;
}

export function typeOf({ messages }: Execution, { message }: ExecutionEnvelope): string {
  const { type, request } = Object(messages[message]) as {
    readonly type?: unknown;
    readonly request?: unknown;
  };
  if (type === "Call" && typeof request === "string") return request; // of a service, such as "GET /users/7"
  return typeof type === "string" ? type : "without a type";
}

function missing(execution: Execution, envelope: ExecutionEnvelope): string {
  const { fate, arrivesAt } = envelope;
  const name = messageName(execution, envelope);
  if (isLost(envelope)) return `${name} is lost`;
  if (fate === "to-crashed") return `${name} finds its receiver down`;
  return arrivesAt === null ? `${name} does not arrive` : `${name} is in transit until ${ms(arrivesAt)}`;
}

function happening(execution: Execution, event: number): string {
  const { events, envelopes, messages, nodes } = execution;
  const { kind, node, envelope, at } = events[event]!;
  if (kind === "timer") return firingWords(execution, events[event]!);
  if (kind !== "message") return `${nodes[node]} ${verbs[kind]}`;
  const { from, message, sentAt, isCopy } = envelopes[envelope!]!;
  const what = `${isCopy ? "a duplicate of " : ""}${shortened(spaced(messageWords(messages[message]!)), longest.single)}`;
  return `${nodes[node]} receives ${what} from ${nodes[from]}${at - sentAt >= late ? ` (sent at ${ms(sentAt)})` : ""}${proxyWords(execution, events[event]!)}`;
}

const verbs = {
  start: "starts",
  crash: "crashes",
  restart: "restarts after a crash",
  pause: "pauses",
  sync: "finishes a write to its disk",
};

function sending(execution: Execution, event: number): string {
  const { envelopes, nodes } = execution;
  const sent = envelopes.filter(({ sentBy, isCopy }) => sentBy === event && !isCopy);
  if (sent.length !== 1) return "";
  const { to, fate } = sent[0]!;
  const type = typeOf(execution, sent[0]!);
  const end = fate === "lost" ? ", but it is lost" : fate === "to-crashed" ? ", which is down" : "";
  return `; it sends ${type} to ${nodes[to]}${end}`;
}

/** Changes of whole fields, such as a role or a term, come before changes within a field. */
const rankOf = ({ path, after }: Change): number =>
  (/[.[]/.test(path) ? 1 : 0) + (typeof after === "object" && after ? 2 : 0);

/** Replaces a change of a long value by the changes of its parts, because a cut could hide them. */
function narrowChange(change: Change): Change[] {
  const isLong = (value: Value | undefined) =>
    value !== undefined && printValue(value).length > longest.changed;
  const parts = isLong(change.before) || isLong(change.after) ? splitChange(change) : null;
  return parts?.flatMap(narrowChange) ?? [change];
}

function changeWords({ path, before, after }: Change): string {
  if (after === undefined) return `${path} is removed`;
  if (before === undefined) return `${path} = ${shortened(printValue(after), longest.single)}`;
  return `${path} ${contrast(printValue(before), printValue(after))}`;
}

/** Two texts that differ only in their middle are shown from shortly before their first difference. */
function contrast(before: string, after: string): string {
  const cut = (text: string) => shortened(text, longest.changed);
  if (cut(before) !== cut(after)) return `${cut(before)} → ${cut(after)}`;
  const start = before.split("").findIndex((unit, i) => unit !== after[i]) - 8;
  return [before, after].map((text) => cut(`${text[0]}…${text.slice(start)}`)).join(" → ");
}

const printValue = (value: Value): string => spaced(JSON.stringify(value));

/** JSON without quotes around simple keys, and with spaces at which a line can break. A request's path stays as it is. */
export const spaced = (json: string): string =>
  json.replaceAll(/^[A-Z]+ \/\S*|"(\w+)":|"(?:[^"\\]|\\.)*"|[,:]/g, (token, key?: string) =>
    key !== undefined ? `${key}: ` : token.length === 1 ? `${token} ` : token,
  );

/** Keeps both ends, because values often grow at their end. A short string at the cut stays whole, even if that exceeds `length`. */
export function shortened(text: string, length: number): string {
  if (text.length <= length) return text;
  let headEnd = length / 2;
  let tailStart = text.length + 1 - length / 2;
  for (const { 0: literal, index: start } of text.matchAll(/"(?:[^"\\]|\\.)*"/g)) {
    if (literal.length > longest.word) continue;
    const end = start + literal.length;
    if (start < headEnd && headEnd < end) headEnd = end;
    if (start < tailStart && tailStart < end) tailStart = start;
  }
  return tailStart - headEnd <= ", ".length ? text : `${text.slice(0, headEnd)}…${text.slice(tailStart)}`;
}

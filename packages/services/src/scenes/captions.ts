/** The captions of a scene of services. Each says what a node did in one event, and what that changed. */
import { counted, listed, plural } from "@lightcone/base";
import type { SceneEvent } from "@lightcone/simulation";
import type { Answer, Call } from "../calls.ts";
import type { ServiceState } from "../types.ts";
import { shownFacts } from "./cards.ts";
import { bodyOfResult, labelOf, shortened, summaryOf } from "./labels.ts";

type Event = SceneEvent<ServiceState, Call | Answer>;

const LONGEST_QUOTE = 100;
const MOST_CHANGES = 3;

/** Crashes, restarts and lost messages get their captions from the scene. */
export function captionOf(event: Event): string | undefined {
  const { kind, node, state, states } = event;
  if (!["start", "restart", "message", "timer"].includes(kind)) return undefined;
  if (!Object.hasOwn(states, node)) return clientCaption(event);
  if (state["_isRepeat"] === true) return undefined;
  if (typeof state["_said"] === "string") return state["_said"];
  const deeds = [...deedsIn(event), ...changesIn(event)];
  return [...causeOf(event, deeds.length > 0), ...deeds].join(" ") || undefined;
}

/** A name such as "bank" is a noun. "Ann", "A" and "api1" take no article. */
const the = (node: string) => (/^\p{Ll}\D*$/u.test(node) ? `the ${node}` : node);
const subject = (node: string) => (the(node) === node ? node : `The ${node}`);

const quoted = (text: string) => `“${shortened(text, LONGEST_QUOTE)}”`;

function bodyWords(body: string): string {
  const { words, isSize } = summaryOf(body, LONGEST_QUOTE);
  return isSize ? `${words} of data` : `“${words}”`;
}

function clientCaption({ node, call, sent, timeMs }: Event): string | undefined {
  const [request] = sent;
  if (request !== undefined) {
    const deed = `sends ${quoted(operationWords(request.message["operation"]))} to ${the(request.to)}.`;
    return timeMs < 1_000 ? `${subject(node)} ${deed}` : `After ${duration(timeMs)}, ${the(node)} ${deed}`;
  }
  if (call === null) return undefined;
  if (call.outcome === "info") return `${subject(node)} has had no answer, and gives up.`;
  const body = bodyOfResult(call.result);
  if (body === undefined) return `${subject(node)} gets an empty answer.`;
  return `${subject(node)} ${call.outcome === "ok" ? "reads" : "gets the error"} ${bodyWords(body)}.`;
}

function operationWords(operation: unknown): string {
  if (typeof operation === "string") return operation;
  const { method = "GET", path } = Object(operation) as { method?: string; path?: string };
  return path === undefined ? JSON.stringify(operation) : `${method} ${path}`;
}

function duration(ms: number): string {
  const seconds = Math.round(ms / 100) / 10;
  if (seconds < 120) return `${seconds} ${plural(seconds, "second")}`;
  const whole = Math.round(seconds);
  const rest = whole % 60 === 0 ? [] : [counted(whole % 60, "second")];
  return listed([counted(Math.floor(whole / 60), "minute"), ...rest]);
}

/** The reason for an event, unless the previous caption has already given it. */
function causeOf({ node, kind, call, received, sent, before, state }: Event, hasDeeds: boolean): string[] {
  if (call !== null)
    return sent.length > 0 && !hasDeeds ? [] : [`${subject(call.client)}'s request reaches ${the(node)}.`];
  if (received?.type === "Call" && sent.length === 0)
    return [`${subject(node)} gets ${quoted(labelOf(received))}, and does not answer yet.`];
  if (kind !== "timer" || before === null || before.waitsFor.length === 0) return [];
  if (sent.length === 0 && state.waitsFor.length >= before.waitsFor.length) return [];
  const waiting = `${subject(node)} is still without an answer from ${listed([...new Set(before.waitsFor)].map(the))}`;
  const hasGivenUp = state.waitsFor.length < before.waitsFor.length;
  return [hasGivenUp ? `${waiting}, and gives up on a call.` : `${waiting}.`];
}

/** Leaves out replies, because the client's own caption reports them. */
function deedsIn({ node, sent }: Event): string[] {
  const [first, ...others] = sent.filter(({ message }) => message.type !== "Reply");
  if (first === undefined) return [];
  const deed = `${subject(node)} ${deedOf(first.message as Call | Answer, the(first.to))}.`;
  return others.length === 0 ? [deed] : [deed, `It also sends ${counted(others.length, "other message")}.`];
}

function deedOf(message: Call | Answer, receiver: string): string {
  if (message.type === "Call") return `sends ${quoted(labelOf(message))} to ${receiver}`;
  const { status, body } = message;
  const reason = body ? `: ${bodyWords(body)}` : "";
  if (status >= 500) return `fails with the status ${status}${reason}`;
  if (status >= 400) return `refuses with the status ${status}${reason}`;
  if (status >= 300) return `answers with the status ${status}`;
  if (!body) return `answers ${receiver}`;
  return summaryOf(body, LONGEST_QUOTE).isSize
    ? `answers with ${bodyWords(body)}`
    : `answers ${bodyWords(body)}`;
}

function changesIn({ kind, node, before, state, sent }: Event): string[] {
  if (kind === "start" || kind === "restart" || before === null) return [];
  const names = new Set([...shownFacts(before), ...shownFacts(state)].map(([name]) => name));
  const changes = [...names]
    .filter((name) => JSON.stringify(before[name]) !== JSON.stringify(state[name]))
    .slice(0, MOST_CHANGES)
    .map((name) => `${name}: ${valueWords(state[name])}`);
  if (changes.length === 0) return [];
  const isNamed = sent.some(({ message }) => message.type !== "Reply");
  return [`${isNamed ? "Now" : `${subject(node)} now has`} ${changes.join("; ")}.`];
}

const LONGEST_VALUE = 60;

function valueWords(value: unknown): string {
  const items = [value ?? []].flat() as unknown[];
  const text = items.map((item) => (typeof item === "string" ? item : JSON.stringify(item))).join(", ");
  if (text.length > LONGEST_VALUE && items.length > 1) return counted(items.length, "item");
  return shortened(text, LONGEST_VALUE) || "none";
}

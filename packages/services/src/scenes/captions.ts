/** The captions of a scene of services. Each says what a node did in one event, and what that changed. */
import { inSeries, type Phrase, phrase, recordedText } from "@lightcone/base";
import type { SceneEvent } from "@lightcone/simulation";
import { withPhrases } from "@lightcone/simulation/parts";
import type { Answer, Call } from "../calls.ts";
import type { ServiceState } from "../types.ts";
import { shownFacts } from "./cards.ts";
import { bodyOfResult, labelOf, shortened, summaryOf } from "./labels.ts";

type Event = SceneEvent<ServiceState, Call | Answer>;

const LONGEST_QUOTE = 100;
const MOST_CHANGES = 3;

/** Crashes, restarts and lost messages get their captions from the scene. */
export const captionOf = withPhrases((event: Event) => {
  const { kind, node, state, states } = event;
  if (!["start", "restart", "message", "timer"].includes(kind)) return undefined;
  if (!Object.hasOwn(states, node)) return caption(clientCaption(event));
  if (state["_isRepeat"] === true) return undefined;
  if (typeof state["_said"] === "string") return { text: state["_said"] };
  const deeds = [...deedsIn(event), ...changesIn(event)];
  return caption([...causeOf(event, deeds.length > 0), ...deeds]);
});

const caption = (phrases: readonly Phrase[]) =>
  phrases.length === 0 ? undefined : { text: phrases.map(recordedText).join(" "), phrases };

function quotedLabel(message: Call): string | Phrase {
  const { text, phrase: own } = labelOf(message);
  return own !== undefined && text.length <= LONGEST_QUOTE ? own : shortened(text, LONGEST_QUOTE);
}

function bodyWords(body: string): Phrase {
  const { text, phrase: size } = summaryOf(body, LONGEST_QUOTE);
  return size ? phrase("dataOfSize", { size }) : phrase("quoted", { text });
}

function clientCaption({ node: actor, call, sent, timeMs }: Event): Phrase[] {
  const [first] = sent;
  if (first !== undefined) {
    const request = shortened(operationWords(first.message["operation"]), LONGEST_QUOTE);
    const values = { actor, request, peer: first.to };
    if (timeMs < 1_000) return [phrase("sends", values)];
    return [phrase("sendsLater", { ...values, time: duration(timeMs) })];
  }
  if (call === null) return [];
  if (call.outcome === "info") return [phrase("givesUp", { actor })];
  const body = bodyOfResult(call.result);
  if (body === undefined) return [phrase("getsNothing", { actor })];
  return [phrase(call.outcome === "ok" ? "reads" : "getsError", { actor, body: bodyWords(body) })];
}

function operationWords(operation: unknown): string {
  if (typeof operation === "string") return operation;
  const { method = "GET", path } = Object(operation) as { method?: string; path?: string };
  return path === undefined ? JSON.stringify(operation) : `${method} ${path}`;
}

function duration(ms: number): Phrase | Phrase[] {
  const seconds = Math.round(ms / 100) / 10;
  if (seconds < 120) return phrase("seconds", { count: seconds });
  const whole = Math.round(seconds);
  const minutes = phrase("minutes", { count: Math.floor(whole / 60) });
  return whole % 60 === 0 ? minutes : [minutes, phrase("seconds", { count: whole % 60 })];
}

/** The reason for an event, unless the previous caption has already given it. */
function causeOf({ node, kind, call, received, sent, before, state }: Event, hasDeeds: boolean): Phrase[] {
  if (call !== null)
    return sent.length > 0 && !hasDeeds ? [] : [phrase("requestReaches", { actor: call.client, peer: node })];
  if (received?.type === "Call" && sent.length === 0)
    return [phrase("getsCall", { actor: node, request: quotedLabel(received) })];
  if (kind !== "timer" || before === null || before.waitsFor.length === 0) return [];
  if (sent.length === 0 && state.waitsFor.length >= before.waitsFor.length) return [];
  const hasGivenUp = state.waitsFor.length < before.waitsFor.length;
  const peers = [...new Set(before.waitsFor)];
  return [phrase(hasGivenUp ? "givesUpCall" : "lacksAnswer", { actor: node, peers })];
}

/** Leaves out replies, because the client's own caption reports them. */
function deedsIn({ node, sent }: Event): Phrase[] {
  const [first, ...others] = sent.filter(({ message }) => message.type !== "Reply");
  if (first === undefined) return [];
  const deed = deedOf(node, first.message as Call | Answer, first.to);
  return others.length === 0 ? [deed] : [deed, phrase("alsoSends", { count: others.length })];
}

function deedOf(actor: string, message: Call | Answer, peer: string): Phrase {
  if (message.type === "Call") return phrase("sends", { actor, request: quotedLabel(message), peer });
  const { status, body } = message;
  if (status >= 400) {
    const reason = body ? phrase("namedValue", { name: status, value: bodyWords(body) }) : status;
    return phrase(status >= 500 ? "failsWith" : "refusesWith", { actor, status: reason });
  }
  if (status >= 300) return phrase("answersStatus", { actor, status });
  if (!body) return phrase("answersPeer", { actor, peer });
  const { text, phrase: size } = summaryOf(body, LONGEST_QUOTE);
  return size ? phrase("answersData", { actor, size }) : phrase("answersText", { actor, text });
}

function changesIn({ kind, node, before, state, sent }: Event): Phrase[] {
  if (kind === "start" || kind === "restart" || before === null) return [];
  const names = new Set([...shownFacts(before), ...shownFacts(state)].map(([name]) => name));
  const changed = [...names]
    .filter((name) => JSON.stringify(before[name]) !== JSON.stringify(state[name]))
    .slice(0, MOST_CHANGES)
    .map((name) => phrase("namedValue", { name, value: valueWords(state[name]) }));
  if (changed.length === 0) return [];
  const changes = inSeries(changed);
  const isNamed = sent.some(({ message }) => message.type !== "Reply");
  return [isNamed ? phrase("nowValues", { changes }) : phrase("nowHas", { actor: node, changes })];
}

const LONGEST_VALUE = 60;

function valueWords(value: unknown): string | Phrase {
  const items = [value ?? []].flat() as unknown[];
  const text = items.map((item) => (typeof item === "string" ? item : JSON.stringify(item))).join(", ");
  if (text.length > LONGEST_VALUE && items.length > 1) return phrase("itemCount", { count: items.length });
  return shortened(text, LONGEST_VALUE) || phrase("noValue");
}

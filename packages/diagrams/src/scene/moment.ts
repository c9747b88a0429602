/** Everything that a scene draws at one instant. */
import { inOneLanguage, once } from "@lightcone/base";
import type { Execution, StateView } from "@lightcone/simulation";
import { type Instant, spanOf } from "../cluster/clock.ts";
import { type Flight, type Link, type Member, sceneAt } from "../cluster/scene.ts";
import type { Thing } from "../game/things.ts";
import { latestBy } from "../space-time/moment.ts";
import { isClock } from "../state/gauges.ts";
import { roleLabelOf } from "../state/role-label.ts";
import { viewAt } from "../state/view-at.ts";
import { numbered } from "../words/wording.ts";
import { labelOf, operationWords, partWords } from "./part-words.ts";
import { partIn } from "../state/rows.ts";
import { fieldName, labelIn } from "../words/phrases.ts";
import { arrowLabel } from "./sequence/messages.ts";
import { delayRemark } from "./delays.ts";
import { type Speech, speechOf, isOfClient } from "./speech.ts";
import type { Staging } from "./staging.ts";

export type Present = Member & {
  readonly hasShortName: boolean;
  readonly isIdle: boolean;
  readonly view: StateView;
  /** The view at the previous step, to mark what has changed since. */
  readonly before: StateView;
  /** Whether the current step is about this node, and whether it is the failure. */
  readonly acts: boolean;
  readonly fails: boolean;
  /** Only for a client. */
  readonly speech: Speech | null;
  readonly isToldWrong: boolean;
};

export type Moment = {
  readonly now: Instant;
  /** By node. */
  readonly members: readonly Present[];
  readonly flights: readonly Flight[];
  readonly links: readonly Link[];
  readonly hasFailed: boolean;
  readonly future: Future;
};

/** How a sequence diagram draws the rest of the run. */
export type Future = "shown" | "dimmed" | "hidden";

/** What the current step marks. */
export type Emphasis = {
  /** The last event of the previous step; null to mark no changes. */
  readonly since: number | null;
  /** The event that the caption is about. */
  readonly subject: number | null;
};

export function momentAt(
  staging: Staging,
  now: Instant,
  { since, subject }: Emphasis,
  future: Future = "dimmed",
): Moment {
  const { execution, layout, clients, focus } = staging;
  const { ranks } = layout.timetable;
  const hasHappened = (event: number) => ranks[event]! <= ranks[now.event]!;
  const { members, flights, links } = sceneAt(layout, now);
  const earlier = since === null ? null : latestBy(layout, since);
  const isAtFault = focus?.marked.includes(execution.events[focus.event]!.node);
  const wrong = [isAtFault ? focus?.event : null, execution.appearance?.wrongAnswer];
  const failures = [...wrong, ...execution.violations.map(({ event }) => event)].filter(
    (event) => event != null,
  );
  const viewAfter = (event: number | null | undefined, asOf: number) =>
    event == null ? {} : viewAt(execution, event, asOf);
  // A run may end before a lost message has come far enough to vanish.
  const settled = (flight: Flight): Flight => {
    const { fate, sentAt } = execution.envelopes[flight.envelope]!;
    const isOver =
      fate === "lost" && (now.micros > sentAt || subject === null) && now.micros >= spanOf(layout).end;
    return isOver && !flight.isLost ? { ...flight, share: 0.5, isLost: true } : flight;
  };
  const matters = ({ envelope }: Flight) =>
    focus === null || focus.messages.has(envelope) || isSentBy(execution, envelope, subject ?? since);
  const drawn = flights.filter(matters);
  return {
    now,
    members: members.map((member): Present => {
      const { node, lastEvent } = member;
      const isClient = clients.some((client) => client.node === node);
      const speech = isClient ? drawnSpeech(staging, node).findLast(({ event }) => hasHappened(event)) : null;
      const acts = subject !== null && execution.events[subject]!.node === node;
      const view = viewAfter(lastEvent, now.event);
      // The story of a failure skips events, and their changes at other nodes would distract.
      const compared = focus === null || acts ? earlier?.[node] : null;
      return {
        ...member,
        isClient,
        hasShortName: staging.hasShortNames,
        isIdle: staging.idle.includes(node),
        view,
        before: compared == null ? view : viewAfter(compared, since!),
        acts,
        fails:
          focus?.event === subject
            ? focus.marked.includes(node) || node === focus.culprit
            : acts && failures.includes(subject),
        speech: speech ?? null,
        isToldWrong: speech != null && speech.mood !== "waits" && wrong.includes(speech.event),
      };
    }),
    flights: [...drawn.map(settled), ...lastLosses(staging, now, flights, links).filter(matters)].map(
      (flight) => relabeled(staging, flight),
    ),
    links,
    hasFailed: failures.some(hasHappened),
    future,
  };
}

/** If a failure is a wrong answer, the answer that contradicts it stays in its bubble, although that client goes on. */
function drawnSpeech({ execution, servers, focus, t }: Staging, client: number): readonly Speech[] {
  const all = speechOf(execution, client, t);
  if (focus === null || focus.marked.every((node) => servers.includes(node))) return all;
  const last = all.findLast(({ event }) => focus.steps.includes(event));
  return last === undefined || last.mood === "waits" ? all : all.filter(({ event }) => event <= last.event);
}

/** Whether an event has sent a message, at once or after a write to disk. */
function isSentBy({ envelopes, events }: Execution, envelope: number, event: number | null): boolean {
  const { sentBy } = envelopes[envelope]!;
  return sentBy === event || events[sentBy]?.wroteBy === event;
}

/** The author has not chosen the types of a standard client's messages, or our words in a label, so they follow the language. */
function relabeled({ execution, t }: Staging, flight: Flight): Flight {
  const { message } = execution.envelopes[flight.envelope]!;
  const given = execution.appearance?.labels?.[message];
  const hasOurWords = given
    ? labelIn(execution, given, t) !== given
    : isOfClient(execution.messages[message]);
  if (!hasOurWords) return flight;
  return {
    ...flight,
    // A sentence that quotes the label may need it in English.
    get label() {
      if (given) return labelOf(execution, message, t);
      return t(flight.label === "Request" ? "requestLabel" : "replyLabel");
    },
  };
}

/** Whether a node has a clock, which changes between the events. */
export const hasClock = ({ members }: Moment): boolean =>
  members.some(({ view }) => Object.values(view).some(isClock));

/** How many messages back a loss can still be drawn. */
const MEMORY = 24;

/** A lost message stays in the picture until its sender and receiver exchange another one, because it explains the silence. */
function lastLosses(
  { execution, layout }: Staging,
  now: Instant,
  flights: readonly Flight[],
  links: readonly Link[],
): Flight[] {
  const { ranks } = layout.timetable;
  const { envelopes } = execution;
  const last = envelopes.findLastIndex(({ sentBy }) => ranks[sentBy]! <= ranks[now.event]!);
  const pairOf = ({ from, to }: Pick<Flight, "from" | "to">) => `${Math.min(from, to)} ${Math.max(from, to)}`;
  const used = new Set(flights.map(pairOf));
  // In a busy run, the tear says enough.
  if (envelopes.length > MEMORY)
    for (const { a, b } of links.filter(({ isCut }) => isCut)) used.add(pairOf({ from: a, to: b }));
  const losses: Flight[] = [];
  for (let envelope = last; envelope >= 0 && envelope > last - MEMORY; envelope--) {
    const { from, to, fate, message } = envelopes[envelope]!;
    if (fate === "lost" && !used.has(pairOf({ from, to })))
      losses.push({
        envelope,
        from,
        to,
        label: labelOf(execution, message),
        share: 0.5,
        isLost: true,
        canDrop: false,
      });
    used.add(pairOf({ from, to }));
  }
  return losses.slice(0, 3);
}

const MOST = 12;

/** A node's condition and state, for readers who do not see the picture. */
export function memberWords({ fields, t }: Staging, { name, condition, roleLabel, view }: Present): string {
  const parts = fields.filter((field) => partIn(view, field) !== undefined);
  const facts = [
    condition !== "up" && t(condition === "not started" ? "notStarted" : condition),
    roleLabel && roleLabelOf(view, t)?.text,
    ...parts.map((field) => `${fieldName(field, t)}: ${partWords(partIn(view, field), t)}`),
  ].filter(Boolean);
  return facts.length === 0 ? name : `${name}: ${facts.join("; ")}`;
}

/** The text alternative of a moment. */
export const momentWords = (staging: Staging, moment: Moment): string =>
  inOneLanguage(() => describeMoment(staging, moment));

function describeMoment(staging: Staging, { members, flights, links }: Moment): string {
  const name = (node: number) => members[node]!.name;
  const { t } = staging;
  function bubble({ mood, text, answer }: Speech, isWrong: boolean): string {
    if (mood === "waits") return t("waitsFor", { request: text });
    // A check also fails at an answer that is only late, so its headline has to say what is wrong.
    if (isWrong && staging.focus === null) return t("whichIsWrong", { answer: text });
    const saysRefusal = answer !== undefined && text.endsWith(answer);
    return mood === "refused" && !saysRefusal ? t("whichIsError", { answer: text }) : text;
  }
  return [
    staging.servers.map((node) => memberWords(staging, members[node]!)),
    members.flatMap(({ node, speech, isToldWrong }) =>
      speech ? [`${name(node)}: ${bubble(speech, isToldWrong)}`] : [],
    ),
    links.filter(({ isCut }) => isCut).map(({ a, b }) => t("linkIsCut", { nodes: [name(a), name(b)] })),
    flights.map(({ envelope, label, from, to, isLost }) => {
      const message = t("messageBetween", { message: label, from: name(from), to: name(to) });
      return t(isLost ? "isLost" : "isOnItsWay", { message }) + delayRemark(staging, envelope);
    }),
  ]
    .flatMap((sentences) => sentences.slice(0, MOST))
    .map((sentence) => `${sentence}.`)
    .join(" ");
}

/** The name of a node, a link or a message that has a menu. */
export const targetWords = (staging: Staging, moment: Moment, thing: Thing): string =>
  inOneLanguage(() => describeTarget(staging, moment, thing));

function describeTarget(staging: Staging, { members, links }: Moment, thing: Thing): string {
  const { t } = staging;
  if (thing.kind === "node") return t("nodeTarget", { node: memberWords(staging, members[thing.node]!) });
  const name = (node: number) => members[node]!.name;
  if (thing.kind === "link") {
    const isCut = links.some(({ a, b, isCut: is }) => is && a === thing.a && b === thing.b);
    return t(isCut ? "cutLinkTarget" : "linkTarget", { nodes: [name(thing.a), name(thing.b)] });
  }
  const { from, to } = staging.execution.envelopes[thing.envelope]!;
  const label = targetLabel(staging, thing.envelope);
  const words = t("messageTarget", { label, from: name(from), to: name(to) });
  return numbered(words, messageNumbers(staging)[thing.envelope]!, t);
}

/** The arrows of clients have stored translations, but a name may need its label in English. */
function targetLabel(staging: Staging, envelope: number): string {
  const { execution, t } = staging;
  const { message } = execution.envelopes[envelope]!;
  const content = execution.messages[message];
  if (execution.appearance?.labels?.[message] || !isOfClient(content)) return arrowLabel(staging, envelope);
  const { type, operation } = content as { type: string; operation?: never };
  return type === "Request" ? operationWords(operation, t) : t("replyLabel");
}

/** For each envelope, its number among those with the same label, sender and receiver. */
const messageNumbers = once((staging: Staging): number[] => {
  const counts = new Map<string, number>();
  return staging.execution.envelopes.map(({ from, to, isCopy }, envelope) => {
    const key = `${from} ${to} ${targetLabel(staging, envelope)}`;
    counts.set(key, (counts.get(key) ?? 0) + Number(!isCopy));
    return counts.get(key)!;
  });
});

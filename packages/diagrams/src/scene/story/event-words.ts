/** Generated captions. One sentence can be about several nodes. */
import { byzantineTimer, inOneLanguage } from "@lightcone/base";
import type { StateView, ViewPart } from "@lightcone/simulation";
import { linksOf, timerDeedOf } from "@lightcone/simulation/parts";
import type { Naming } from "../../game/notation.ts";
import { isGauge } from "../../state/gauges.ts";
import { markWords } from "../../state/intervals.ts";
import { roleLabelOf } from "../../state/role-label.ts";
import { partIn } from "../../state/rows.ts";
import { viewAt } from "../../state/view-at.ts";
import { nodeName } from "../../words/message.ts";
import { fieldName } from "../../words/phrases.ts";
import { timerName } from "../../words/step-words.ts";
import { brief } from "../../words/visible.ts";
import { committedIn, differs, labelOf, operationWords, partWords } from "../part-words.ts";
import { isOfClient, speechOf } from "../speech.ts";
import type { Staging } from "../staging.ts";
import { outcomeOf } from "./outcome.ts";
import { isTranslated, namesOrCount, unworded, type Wording } from "../../words/wording.ts";

/** The caption of an event. Nodes that do the same at the same time share it. */
export const eventWords = (staging: Staging, events: readonly number[]): string =>
  inOneLanguage(() => captionOfEvents(staging, events));

function captionOfEvents(staging: Staging, events: readonly number[]): string {
  const { execution, servers, t } = staging;
  const event = events.at(-1)!;
  const { node } = execution.events[event]!;
  if (!servers.includes(node)) {
    const speech = speechOf(execution, node, t).find((one) => one.event === event);
    if (speech)
      return (
        speech.caption ??
        t("triedAgain", { client: nodeName(execution, node), server: nodeName(execution, speech.server) })
      );
  }
  const names = [...new Set(events.map((one) => nodeName(execution, execution.events[one]!.node)))];
  const count = names.length;
  const outcomes = new Set(events.map((one) => outcomeOf(staging, viewsAround(staging, one), count)));
  const deeds = [
    causeOf(staging, event, count),
    ...(outcomes.size === 1 ? outcomes : []),
    staysSilent(staging, event) ? t("deedSentNothing", { count }) : sendsOf(staging, event, count),
  ].filter((deed) => deed !== null);
  const [first, second, third] = deeds;
  const sentence = (deed: string) => t("event", { nodes: namesOrCount(names, 4, t), deed });
  if (first === undefined) return sentence(t("deedWrote", { count }));
  if (second === undefined) return sentence(first);
  return sentence(
    third === undefined ? t("twoDeeds", { first, second }) : t("threeDeeds", { first, second, third }),
  );
}

/** Whether a failure ends at a node that does not react and never sends anything, as with code that is still empty. */
function staysSilent({ execution, focus }: Staging, event: number): boolean {
  const { events, envelopes, violations } = execution;
  const { node, kind, before, after } = events[event]!;
  if (focus?.event !== event || violations.some((violation) => violation.event === event)) return false;
  const isUnmoved = kind === "start" || (kind === "message" && before === after);
  return isUnmoved && !envelopes.some(({ from }) => from === node);
}

function viewsAround({ execution }: Staging, event: number) {
  const previous = linksOf(execution).previous[event];
  const after = viewAt(execution, event);
  // A node's first role is no news, but a decision at its start is.
  return { before: previous == null ? { role: after.role } : viewAt(execution, previous), after };
}

function changesAt(staging: Staging, event: number): string[] {
  if (linksOf(staging.execution).previous[event] == null) return [];
  const { before, after } = viewsAround(staging, event);
  return changesOf(staging, before, after);
}

/** What an event changes in the picture, for readers who do not see it. */
export function eventChangeWords(staging: Staging, event: number): string {
  const { execution, servers, t } = staging;
  const { node } = execution.events[event]!;
  const speech = servers.includes(node)
    ? undefined
    : speechOf(execution, node, t).find((one) => one.event === event);
  const changes = speech ? (speech.hasData ? [speech.text] : []) : changesAt(staging, event);
  return changes.length === 0 ? "" : t("nowState", { changes: changes.join("; ") });
}

/** Simultaneous events with the same key share a step. Solutions count steps, so the key depends on no wording. */
export function deedKey(worded: Staging, event: number): string {
  const staging = { ...worded, t: unworded };
  return JSON.stringify([
    causeOf(staging, event, 0),
    sendsOf(staging, event, 0),
    changesAt(staging, event).slice(0, 2),
  ]);
}

const marksIn = (part: ViewPart | undefined, t: Wording): string[] =>
  typeof part === "object" && part !== null && "interval" in part ? markWords(part, t) : [];

/** The drawn parts of a view that differ from an earlier one, with their new values. */
export function changesOf({ fields, t }: Staging, before: StateView, after: StateView): string[] {
  const role = roleLabelOf(after, unworded)?.text;
  const changed = fields.filter((field) => differs(before, after, field));
  // A field that is gone is news only if there is no other.
  const present = changed.filter((field) => partIn(after, field) !== undefined);
  return [
    ...(role !== undefined && role !== roleLabelOf(before, unworded)?.text
      ? [roleLabelOf(after, t)!.text]
      : []),
    ...(present.length > 0 ? present : changed).map((field) => {
      const old = partIn(before, field);
      const part = partIn(after, field);
      const marks = marksIn(part, t).filter((mark) => !marksIn(old, t).includes(mark));
      if (marks.length > 0) return brief(marks.join(", "), 80);
      const committed = committedIn(part);
      const isCommit = committed !== undefined && partWords(old, t) === partWords(part, t);
      const value =
        partWords(part, t) === "–" ? t("noValue") : brief(partWords(part, t), isGauge(part) ? 80 : 32);
      return isCommit
        ? t("committedUpTo", { index: committed })
        : `${brief(fieldName(field, t), 24)} ${value}`;
    }),
  ];
}

/** A message in a caption, or in the name of a move. A client's request is named by its operation. */
export function messageWords({ execution }: Staging, message: number, t: Naming): string {
  const { type, operation } = Object(execution.messages[message]) as { type?: string; operation?: never };
  const label = labelOf(execution, message, t);
  if (execution.appearance?.labels?.[message] || !isOfClient(execution.messages[message]))
    return t("quoted", { text: label.replaceAll("“", "‘").replaceAll("”", "’") });
  return type === "Request" ? t("quoted", { text: operationWords(operation, t) }) : t("anAnswer");
}

/** Such as `“Copy” from A to B`. */
export function messageName(staging: Staging, envelope: number, t: Naming): string {
  const { execution } = staging;
  const { from, to, message } = execution.envelopes[envelope]!;
  return t("messageBetween", {
    message: messageWords(staging, message, t),
    from: nodeName(execution, from),
    to: nodeName(execution, to),
  });
}

const deeds = {
  start: "deedStarted",
  crash: "deedCrashed",
  restart: "deedRestarted",
  pause: "deedPaused",
} as const;

function causeOf(staging: Staging, event: number, count: number): string | null {
  const { execution, t } = staging;
  const { kind, timer, envelope } = execution.events[event]!;
  const received = execution.envelopes[envelope ?? -1];
  if (received)
    return t("deedGot", {
      count,
      message: messageWords(staging, received.message, t),
      node: nodeName(execution, received.from),
    });
  if (kind === "message" || kind === "sync") return null;
  if (kind !== "timer") return t(deeds[kind], { count });
  const ofService = timerDeedOf(execution, event);
  if (ofService === null) return timerWords(timer ?? "", count, t);
  // A service records its deeds as English text.
  return isTranslated(t) ? t("deedOfService", { count }) : ofService;
}

export const isTimeout = (timer: string): boolean => /time ?out|election|patience|no answer/i.test(timer);

function timerWords(timer: string, count: number, t: Wording): string {
  if (timer.startsWith(byzantineTimer)) return t("deedArbitrary", { count });
  if (timer.startsWith("next ")) return t("deedBegan", { count, timer: timerName(timer) });
  return isTimeout(timer) ? t("deedTimedOut", { count }) : t("deedTimer", { count, timer: timerName(timer) });
}

function sendsOf(staging: Staging, event: number, count: number): string | null {
  const { execution, t } = staging;
  const receivers = new Map<string, Set<string>>();
  for (const index of linksOf(execution).sent[event] ?? []) {
    const { message, to } = execution.envelopes[index]!;
    const words = messageWords(staging, message, t);
    receivers.set(words, (receivers.get(words) ?? new Set<string>()).add(nodeName(execution, to)));
  }
  const sends = [...receivers].map(([words, to]) =>
    t("messageTo", { message: words, nodes: namesOrCount([...to], 3, t) }),
  );
  if (sends.length === 0) return null;
  return sends.length > 2
    ? t("deedSentMany", { count, first: sends[0]! })
    : t("deedSent", { count, messages: sends });
}

/** The kinds of steps that a story is made of. */
import { effectOf, movesIn } from "@lightcone/contract/moves";
import type { Execution } from "@lightcone/simulation";
import { type Appearance, linksOf } from "@lightcone/simulation/parts";
import { type Instant, instantAfter, instantAt } from "../../cluster/clock.ts";
import { viewAt } from "../../state/view-at.ts";
import { duration } from "../../words/duration.ts";
import { nodeName } from "../../words/message.ts";
import { captionWords } from "../../words/phrases.ts";
import { brief } from "../../words/visible.ts";
import { speechOf } from "../speech.ts";
import type { Staging } from "../staging.ts";
import type { Turn } from "./change.ts";
import { changesOf, deedKey, eventChangeWords, eventWords, messageName } from "./event-words.ts";
import { translatedName } from "../../game/translated-name.ts";
import { namesOrCount } from "../../words/wording.ts";

export type Step = Instant & {
  /** The caption. A long run has thousands of steps, so it is written when it is needed. */
  readonly words: () => string;
  /** The new values that the picture shows and a generated caption leaves out. Screen readers announce them. */
  readonly changes?: () => string;
  /** The event that the caption is about; null for a step between events, such as a loss. */
  readonly subject: number | null;
  /** Whether an author wrote the caption. */
  readonly isWritten?: boolean;
  /** Whether the step says what has followed from the reader's changes. */
  readonly isClosing?: boolean;
  /** Whether the step keeps the caption before it, and only leads on to the end of the run. */
  readonly isRepeat?: boolean;
  /** An emphasized sentence after the caption. */
  readonly stress?: {
    readonly text: string;
    readonly tone: "bad" | "good" | "neutral" | "plain";
    readonly isUntranslated?: true;
  };
};

export const generatedStep = (staging: Staging, events: readonly number[]): Step => ({
  ...instantAfter(staging.layout, events.at(-1)!),
  subject: events.at(-1)!,
  words: () => eventWords(staging, events),
  changes: () => eventChangeWords(staging, events.at(-1)!),
});

type Caption = NonNullable<Appearance["narration"]>[number];

export const writtenStep = (staging: Staging, caption: Caption): Step => ({
  ...instantAfter(staging.layout, caption.event),
  subject: caption.event,
  isWritten: true,
  words: () => captionWords(caption, staging.t),
});

/** What happens within this share of a typical delay seems simultaneous. */
const AT_ONCE = 0.02;

/**
 * Lets each step include what follows it at once, such as a write to disk and the messages that waited for it, or the arrival
 * of the same broadcast elsewhere. A step never reaches the event of the next one.
 */
export function completed(staging: Staging, steps: readonly Step[]): Step[] {
  const { execution, layout } = staging;
  const { order, ranks, typicalDelay } = layout.timetable;
  const reach = AT_ONCE * (typicalDelay ?? 0);
  return steps.map((step, place) => {
    if (step.subject === null) return step;
    const next = steps[place + 1];
    const follows = (event: number | undefined) => {
      if (event === undefined || execution.events[event]!.at > step.micros + reach) return false;
      if (next === undefined) return execution.events[event]!.wroteBy === step.subject;
      return next.subject === null
        ? execution.events[event]!.at < next.micros
        : ranks[event]! < ranks[next.subject]!;
    };
    let rank = ranks[step.event]!;
    while (follows(order[rank + 1])) rank++;
    return order[rank] === step.event ? step : { ...step, ...instantAfter(layout, order[rank]!) };
  });
}

/** In a run with more events than this, a message that changes nothing is no step. */
const FEW_EVENTS = 30;
/** In a run with more events than this, any change of a state counts as visible, which is quicker to find. */
const MANY_EVENTS = 3_000;

/** A step for each event that changes something visible. */
export function visibleSteps(staging: Staging): Step[] {
  const { execution, layout, clients, servers } = staging;
  const { events, carried = 0 } = execution;
  const { previous, sent } = linksOf(execution);
  const isServer = new Set(servers);
  const spoken = new Set(
    clients.flatMap(({ node }) =>
      node === null
        ? []
        : speechOf(execution, node).flatMap(({ event, caption }) => (caption ? [event] : [])),
    ),
  );
  const isShort = events.length - execution.nodes.length <= FEW_EVENTS;
  const isVisible = (event: number) => {
    const { kind, node, before, after } = events[event]!;
    if (event < carried || kind === "start") return false;
    if (!isServer.has(node)) return spoken.has(event);
    if (kind === "crash" || kind === "restart" || kind === "pause") return true;
    if (kind === "sync" && events[events[event]!.wroteBy ?? -1]?.at === events[event]!.at) return false;
    if (isShort && (kind === "message" || sent[event]!.length > 0)) return true;
    if (before === after) return false;
    const old = viewAt(execution, previous[event] ?? event);
    if (execution.appearance?.views && old === viewAt(execution, event)) return false;
    return events.length > MANY_EVENTS || changesOf(staging, old, viewAt(execution, event)).length > 0;
  };
  const groups: number[][] = [];
  for (const event of layout.timetable.order) {
    if (!isVisible(event)) continue;
    const group = groups.at(-1);
    if (group && isAlike(staging, group[0]!, event)) group.push(event);
    else groups.push([event]);
  }
  return groups.map((group) => generatedStep(staging, group));
}

function isAlike(staging: Staging, a: number, b: number): boolean {
  const { events } = staging.execution;
  if (events[a]!.at !== events[b]!.at || events.length > MANY_EVENTS) return false;
  const areServers = [a, b].every((event) => staging.servers.includes(events[event]!.node));
  return areServers && deedKey(staging, a) === deedKey(staging, b);
}

/** A step for each crash, restart and pause. */
export const outageSteps = (staging: Staging): Step[] =>
  staging.execution.events.flatMap(({ kind }, event) =>
    ["crash", "restart", "pause"].includes(kind) ? [generatedStep(staging, [event])] : [],
  );

/** A step for each client that gives up from this time on. A narrator rarely expects that. */
export const despairSteps = (staging: Staging, since: number): Step[] =>
  staging.clients
    .flatMap(({ node }) => (node === null ? [] : speechOf(staging.execution, node)))
    .filter(({ mood, event }) => mood === "gave up" && staging.execution.events[event]!.at >= since)
    .map(({ event }) => generatedStep(staging, [event]));

/** A step for each move of the reader that no caption follows before the next move. */
export const moveSteps = (staging: Staging, turns: readonly Turn[], told: readonly Step[]): Step[] =>
  turns.flatMap((turn, place) => {
    const since = effectOf(turn);
    const until = turns[place + 1]?.now.micros ?? Infinity;
    const hasOwnStep = turn.edits.every(({ edit }) => "nth" in edit);
    if (hasOwnStep || told.some(({ micros }) => since <= micros && micros <= until)) return [];
    return {
      ...instantAt(staging.layout, since),
      subject: null,
      words: () =>
        staging.t("moveMade", {
          number: movesIn(turns).indexOf(turn) + 1,
          move: brief(turnWords(staging, turn), 120),
        }),
    };
  });

/** A turn from Inspect is named by the English descriptions of its faults. */
function turnWords(staging: Staging, turn: Turn): string {
  const { name, edits } = turn;
  const isOfInspect = name === edits.map(({ words }) => words).join("; ");
  return translatedName(staging, name, [turn]) ?? (isOfInspect ? staging.t("addFault") : name);
}

/**
 * A step for each partition and repair, and for each message that a fault has struck or, in a short run, that is lost.
 * `only` limits the messages to some envelopes.
 */
export function networkSteps(staging: Staging, only?: ReadonlySet<number>): Step[] {
  const { execution, layout, t } = staging;
  const { envelopes, faults = [], cuts } = execution;
  const between = (micros: number, text: () => string): Step => ({
    ...instantAt(layout, micros),
    subject: null,
    words: text,
  });
  const side = (nodes: readonly number[]) =>
    namesOrCount(
      nodes.map((node) => nodeName(execution, node)),
      4,
      t,
    );
  const isOneLink = ({ from, to }: (typeof cuts)[number]) => from.length === 1 && to.length === 1;
  // Links that one move cuts together are one step.
  const together = Map.groupBy(cuts, (cut) =>
    cut.both && isOneLink(cut) ? `${cut.since} ${cut.until}` : cut,
  );
  const ofCuts = [...together.values()].flatMap((group) => {
    const { from, to, both, since, until } = group[0]!;
    if (group.length > 1) {
      const pairs = group.map((each) =>
        [each.from, each.to].map(([node]) => nodeName(execution, node!)).join("–"),
      );
      const isMany = pairs.length > 6;
      const links = { count: pairs.length, links: pairs };
      const repair =
        until === null
          ? []
          : [between(until, () => t(isMany ? "manyLinksRepaired" : "linksRepaired", links))];
      return [between(since, () => t(isMany ? "manyLinksCut" : "linksCut", links)), ...repair];
    }
    const isLink = isOneLink(group[0]!);
    const sides = () => ({ from: side(from), to: side(to) });
    const link = () => ({ nodes: [side(from), side(to)] });
    const replaces = cuts.some((other) => other.until === since);
    const cut = () =>
      !both
        ? t("oneWayCut", sides())
        : isLink
          ? t("linkCut", link())
          : t(replaces ? "cutMoved" : "networkCut", sides());
    const repair = () => (isLink ? t("linkRepaired", link()) : t("canReach", sides()));
    const isReplaced = cuts.some((other) => other.since === until);
    return [between(since, cut), ...(until === null || isReplaced ? [] : [between(until, repair)])];
  });
  const struck = new Set(faults.map(({ envelope }) => envelope));
  const isShort = envelopes.length <= FEW_EVENTS;
  const halfWay = (layout.timetable.typicalDelay || 1_000) / 2;
  const withCrashes = new Set(listCrashLosses(execution).map(({ envelope }) => envelope));
  const ofMessages = envelopes.flatMap(({ sentAt, arrivesAt, fate, isCopy }, envelope) => {
    if ((only && !only.has(envelope)) || withCrashes.has(envelope)) return [];
    const told = (key: "wasLost" | "foundNobody" | "arrivesTwice" | "isDamaged" | "takesTime") => () =>
      capitalized(
        t(key, {
          message: messageName(staging, envelope, t),
          time: duration((arrivesAt ?? sentAt) - sentAt),
        }),
      );
    if (fate === "lost")
      return isShort || struck.has(envelope) ? [between(sentAt + halfWay, told("wasLost"))] : [];
    if (fate === "to-crashed" && isShort) return [between(arrivesAt!, told("foundNobody"))];
    if (!struck.has(envelope) || arrivesAt === null) return [];
    const isRepeated = isCopy || envelopes[envelope + 1]?.isCopy;
    const what = isRepeated ? "arrivesTwice" : fate === "corrupted" ? "isDamaged" : "takesTime";
    return [between(Math.min(arrivesAt - 1, sentAt + halfWay), told(what))];
  });
  return [...ofCuts, ...ofMessages];
}

/** A step directly after each crash with which calls were lost. */
export function crashLossSteps(staging: Staging): Step[] {
  const { execution, layout, t } = staging;
  const byCrash = Map.groupBy(listCrashLosses(execution), ({ crash }) => crash);
  return [...byCrash].map(([crash, losses]) => ({
    ...instantAfter(layout, crash),
    subject: null,
    words() {
      const count = losses.length;
      const node = nodeName(execution, execution.events[crash]!.node);
      if (count > MOST_NAMED_CALLS) return t("manyLostWithCrash", { count, node });
      const messages = losses.map(({ envelope }) => messageName(staging, envelope, t));
      return capitalized(t("lostWithCrash", { count, messages }));
    },
  }));
}

const MOST_NAMED_CALLS = 2;

/** The calls that were lost with a crash, each with the event of that crash. */
function listCrashLosses({
  events,
  envelopes,
  faults = [],
}: Execution): { envelope: number; crash: number }[] {
  return faults.flatMap(({ envelope, withCrash }) => {
    if (envelope === null || !withCrash) return [];
    const { from, sentBy } = envelopes[envelope]!;
    const crash = events.findIndex(
      ({ kind, node }, event) => event > sentBy && kind === "crash" && node === from,
    );
    return crash === -1 ? [] : { envelope, crash };
  });
}

const capitalized = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** The last step of a run that the reader has changed. Its sentences come from the run's final state. */
import { inOneLanguage, isolated } from "@lightcone/base";
import { movesIn } from "@lightcone/contract/moves";
import { guestPatienceMs, type StoredGoal, throwingEvent } from "@lightcone/simulation/parts";
import { instantAfter, instantAt, spanOf } from "../../cluster/clock.ts";
import { countdownsAt } from "../../cluster/countdowns.ts";
import { latestBy } from "../../space-time/moment.ts";
import { viewAt } from "../../state/view-at.ts";
import { duration } from "../../words/duration.ts";
import { nodeName } from "../../words/message.ts";
import { brief, readable } from "../../words/visible.ts";
import { isOfClient, speechOf } from "../speech.ts";
import type { Staging } from "../staging.ts";
import type { Change } from "./change.ts";
import { changesOf } from "./event-words.ts";
import { outcomeOf } from "./outcome.ts";
import type { Step } from "./steps.ts";
import { verdictOf } from "./verdict.ts";
import { isTranslated, namesOrCount, type Wording } from "../../words/wording.ts";

/** Whether nothing more can happen at the end of a run. A client without a patience of its own waits forever. */
export function isSettled({ execution, layout }: Staging): boolean {
  const timers = countdownsAt(layout, instantAt(layout, Infinity));
  const isEndless = ({ left, share }: (typeof timers)[number]) =>
    Math.round(left / share / 1_000) === guestPatienceMs;
  return timers.every(isEndless) && execution.envelopes.every(({ fate }) => fate !== "pending");
}

export const exceptionWords = ({ execution, t }: Staging, event: number): string =>
  t("codeFailed", { node: nodeName(execution, execution.events[event]!.node) });

export function exceptionStep(staging: Staging, { thrown }: Change): Step | null {
  const { execution, layout, t } = staging;
  const event = throwingEvent(execution);
  if (event === undefined) return null;
  return {
    ...instantAfter(layout, event),
    subject: event,
    isClosing: true,
    words: () => exceptionWords(staging, event),
    stress: {
      text: brief(thrown ?? t("seeInspect"), 400),
      tone: "bad",
      ...(thrown !== undefined && isTranslated(t) && { isUntranslated: true }),
    },
  };
}

/** States the horizon of a verdict on a run that could have gone on. It is empty, or begins with a space. */
export function horizonWords(staging: Staging, change: Change | null): string {
  const { goal, checks } = staging.execution.appearance ?? {};
  if (!(goal?.isJudgedAtEnd || checks) || isSettled(staging)) return "";
  const { end } = spanOf(staging.layout);
  const last = movesIn(change?.turns ?? []).at(-1);
  if (last === undefined) return ` ${staging.t("judgedAfter", { time: duration(end) })}`;
  const time = duration(1_000 * Math.floor((end - last.now.micros) / 1_000));
  return ` ${staging.t("judgedAfterMove", { time })}`;
}

/** The verdict of the checks, with its horizon. */
export function verdictStress(staging: Staging, change: Change | null): Step["stress"] {
  const verdict = verdictOf(staging);
  return verdict && { ...verdict, text: verdict.text + horizonWords(staging, change) };
}

/** Says what has followed from the reader's changes, and what a goal still lacks. */
export function closingStep(staging: Staging, steps: readonly Step[], change: Change): Step {
  const { appearance: { goal, moves } = {}, violations } = staging.execution;
  const verdict = steps.findLast(({ stress }) => stress?.tone === "bad")?.stress;
  const isPlay = goal !== undefined || moves !== undefined;
  const changes = () =>
    newValueWords(
      staging,
      isPlay ? nodesAt(staging, lastMoveIn(staging, change).event) : nodesAt(change.original),
    );
  const end = { ...instantAt(staging.layout, Infinity), subject: null, isClosing: true, changes };
  if (goal !== undefined) {
    const judged = withVerdict(goal, staging);
    const missed = change.isOutsideRules ? undefined : judged.missed;
    const outcome = () => (missed === undefined ? playWords(staging, change) : readable(missed, 400));
    const words = () => outcome() + horizonWords(staging, change);
    const status = inOneLanguage(() => statusWords(judged, change, staging.t));
    return { ...end, words, stress: { text: status, tone: "plain" } };
  }
  const checked = verdictStress(staging, change);
  if (checked !== undefined) return { ...end, words: () => playWords(staging, change), stress: checked };
  if (moves !== undefined)
    return { ...end, words: () => playWords(staging, change), ...(verdict && { stress: verdict }) };
  const isRepaired = violations.length === 0 && change.original.execution.violations.length > 0;
  const stress = isRepaired ? { text: staging.t("nothingViolated"), tone: "neutral" as const } : verdict;
  return { ...end, words: () => differenceWords(staging, change.original), ...(stress && { stress }) };
}

/** A play that has not won ends with the verdict of the checks, unless the author has a caption for it. */
export function withVerdict(goal: StoredGoal, staging: Staging): StoredGoal {
  const missed = goal.missed ?? verdictOf(staging)?.text;
  return missed === undefined ? goal : { ...goal, missed };
}

function statusWords(
  { text, moves, missed, isDeadEnd }: StoredGoal,
  { turns, isOutsideRules }: Change,
  t: Wording,
): string {
  if (isOutsideRules) return t("outsideRules");
  if (isDeadEnd) return t("deadEnd");
  const task = readable(text, 200);
  if (moves === undefined) return missed === undefined ? t("notYet", { task }) : task;
  const left = moves - movesIn(turns).length;
  const status = left > 0 ? t("movesLeft", { count: left }) : t("noMovesLeft");
  if (missed === undefined) return `${status} ${t("stillOpen", { task })}`;
  return left > 0 ? status : `${status} ${t("deadEnd")}`;
}

const MOST_FACTS = 3;

/** The first facts, and the number of the others. */
function factWords(facts: readonly string[], more: "andMoreChanges" | "andMoreNodes", t: Wording): string {
  const others = facts.length - MOST_FACTS;
  const rest = others > 0 ? [t(more, { count: others })] : [];
  return [...facts.slice(0, MOST_FACTS), ...rest].join(" ");
}

const lastMoveIn = ({ layout }: Staging, { turns }: Change) =>
  (movesIn(turns).at(-1) ?? turns[0])?.now ?? instantAt(layout, 0);

/** The outcome of a play: what clients have heard since the last move, the faults that remain, and what has changed. */
function playWords(staging: Staging, change: Change): string {
  const { execution, servers, t } = staging;
  const since = lastMoveIn(staging, change);
  const after = nodesAt(staging);
  const names = (nodes: readonly number[]) =>
    namesOrCount(
      nodes.map((node) => nodeName(execution, node)),
      4,
      t,
    );
  const down = servers.filter((node) => after[node]!.isDown);
  const cuts = execution.cuts.filter(({ until }) => until === null);
  const facts = [
    ...clientWords(staging, since.micros),
    ...(down.length === 0 ? [] : [t("areDown", { nodes: names(down), count: down.length })]),
    ...cuts.slice(-1).map(({ from, to }) => t("cannotReach", { from: names(from), to: names(to) })),
    ...changeWords(staging, nodesAt(staging, since.event), after),
  ];
  return factWords(facts, "andMoreChanges", t) || t("sameAsBefore");
}

/** Only a standard request is known to expect an answer. */
function clientWords({ execution, clients, t }: Staging, since: number): string[] {
  const { events, envelopes, messages } = execution;
  return clients.flatMap(({ node, name }) => {
    const last = node === null ? undefined : speechOf(execution, node, t).at(-1);
    if (last === undefined) return [];
    if (last.mood !== "waits") return events[last.event]!.at > since ? (last.caption ?? []) : [];
    const isRequest = envelopes.some(
      ({ sentBy, message }) => sentBy === last.event && isOfClient(messages[message]),
    );
    return isRequest ? t("stillWaits", { client: name, request: last.text }) : [];
  });
}

type Nodes = ReturnType<typeof nodesAt>;

/** By default, at the end. */
const nodesAt = ({ execution, layout }: Staging, last = instantAt(layout, Infinity).event) =>
  latestBy(layout, last).map((event) => ({
    view: event === null ? {} : viewAt(execution, event, last),
    isDown: execution.events[event ?? -1]?.kind === "crash",
  }));

/** The running servers whose views differ, each with its first difference. */
const changedServers = (staging: Staging, before: Nodes, after: Nodes) =>
  staging.servers.flatMap((node) => {
    const views = { before: before[node]!.view, after: after[node]!.view };
    const [first] = changesOf(staging, views.before, views.after);
    return first === undefined || after[node]!.isDown
      ? []
      : { name: nodeName(staging.execution, node), views, first };
  });

function newValueWords(staging: Staging, before: Nodes): string {
  const values = changedServers(staging, before, nodesAt(staging)).map(
    ({ name, first }) => `${isolated(name)}: ${isolated(first)}.`,
  );
  return factWords(values, "andMoreNodes", staging.t);
}

/** One sentence for each group of servers that did the same. */
function changeWords(staging: Staging, before: Nodes, after: Nodes): string[] {
  const { t } = staging;
  const groups = Map.groupBy(changedServers(staging, before, after), ({ views }) =>
    outcomeOf(staging, views, 1),
  );
  return [...groups.values()].map((group) => {
    const count = group.length;
    const names = group.map(({ name }) => name);
    const deed = outcomeOf(staging, group[0]!.views, count) ?? t("deedChanged", { count });
    return t("event", { nodes: namesOrCount(names, 4, t), deed });
  });
}

function differenceWords(staging: Staging, original: Staging): string {
  const { execution, servers, t } = staging;
  const before = nodesAt(original);
  const after = nodesAt(staging);
  const crashed = servers
    .filter((node) => after[node]!.isDown && !before[node]!.isDown)
    .map((node) => nodeName(execution, node));
  const changed = changedServers(staging, before, after).map(({ name }) => name);
  if (crashed.length === 0 && changed.length === 0) return t("noDifference");
  const ending =
    changed.length === 0
      ? t("endsDifferently")
      : t("endsDifferentlyFor", { nodes: namesOrCount(changed, 4, t) });
  if (crashed.length === 0) return ending;
  return `${ending} ${t("areDown", { nodes: namesOrCount(crashed, 4, t), count: crashed.length })}`;
}

/** The events that a sequence diagram names with a word on an actor's line. */
import { once } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";
import { httpText, isIdleTimer, linksOf } from "@lightcone/simulation/parts";
import { endOfPause } from "../../cluster/condition.ts";
import { roughDuration } from "../../words/duration.ts";
import { isServiceState } from "../../words/shown-facts.ts";
import { timerName } from "../../words/step-words.ts";
import { isOfClient, type Speech, speechOf } from "../speech.ts";
import type { Staging } from "../staging.ts";
import { isTimeout } from "../story/event-words.ts";

export type Mark = {
  readonly kind: "crash" | "restart" | "pause" | "timeout" | "timer" | "no answer";
  readonly words: () => string;
};

/** `hasEffect` says whether the diagram shows that the event sends or changes something. */
export function markOf(staging: Staging, event: number, hasEffect: boolean): Mark | null {
  const { execution, t } = staging;
  const { kind, at } = execution.events[event]!;
  if (kind === "crash") return { kind, words: () => t("crashed") };
  if (kind === "restart") return { kind, words: () => t("restarted") };
  if (kind === "timer") return timerMark(staging, event, hasEffect);
  if (kind !== "pause") return null;
  const end = endOfPause(execution, event);
  return {
    kind,
    words: () => (end === Infinity ? t("paused") : t("pausedFor", { time: roughDuration(end - at) })),
  };
}

/** A timer that fires more often is the routine of a protocol, such as its rounds. */
const FEW_FIRINGS = 2;

const firingsOf = once(({ events }: Execution) => Map.groupBy(events, ({ timer = "" }) => timer));

function timerMark(staging: Staging, event: number, hasEffect: boolean): Mark | null {
  const { execution, servers, focus, t } = staging;
  const { events, states, nodes, clients } = execution;
  const { node, at, timer = "", setBy, after } = events[event]!;
  const isClient = !servers.includes(node);
  const givesUp = (speech: Speech) => speech.event === event && speech.mood === "gave up";
  if (isClient && speechOf(execution, node, t).some(givesUp))
    return { kind: "no answer", words: () => t("noAnswer") };
  // The other timers of a workload's clients are machinery.
  if (node >= nodes.length - clients) return null;
  const isService = isServiceState(states[after]);
  const setting = events[setBy ?? -1];
  if (
    isTimeout(timer) &&
    setting !== undefined &&
    (isService ? !isIdleTimer(execution, event) : hasEffect || event === focus?.event)
  )
    return { kind: "timeout", words: () => t("timeoutAfter", { time: roughDuration(at - setting.at) }) };
  // A timer that wakes an actor for the first time only begins its part in the story.
  const isCue = linksOf(execution).previous[event] === setBy && setting?.kind === "start";
  // Where an author tells the story, the names of timers are only machinery.
  const isTold = focus === null && (execution.appearance?.narration ?? execution.captions) !== undefined;
  const isRoutine = firingsOf(execution).get(timer)!.length > FEW_FIRINGS;
  const isNamed = event === focus?.event || (hasEffect && !isCue && !isTold && !isRoutine);
  return isNamed && !isService && !isClient
    ? { kind: "timer", words: () => t("timerFired", { timer: timerName(timer) }) }
    : null;
}

/** The clients that have asked by an event, and whose answer is never sent or is lost. Other messages may expect no answer. */
export function unansweredClients(staging: Staging, end: number): { node: number; mark: Mark }[] {
  const { execution, layout, clients, t } = staging;
  const { envelopes, messages } = execution;
  const { ranks } = layout.timetable;
  const isUnanswered = (node: number) => {
    const speeches = speechOf(execution, node, t);
    const place = speeches.findLastIndex(({ event }) => ranks[event]! <= ranks[end]!);
    const isAnswered = speeches.slice(place + 1).some(({ mood }) => mood === "told" || mood === "refused");
    if (speeches[place]?.mood !== "waits" || isAnswered) return false;
    const question = messages[envelopes[linksOf(execution).sent[speeches[place].event]![0]!]!.message];
    const isComing = envelopes.some(({ to, fate }) => to === node && fate === "pending");
    return (isOfClient(question) || httpText(question) !== null) && !isComing;
  };
  const mark = { kind: "no answer", words: () => t("noAnswer") } as const;
  return clients.flatMap(({ node }) => (node !== null && isUnanswered(node) ? { node, mark } : []));
}

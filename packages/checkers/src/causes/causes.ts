import type { Verdict } from "@lightcone/histories";
import { causalPast, type Execution } from "@lightcone/simulation";
import { isIdleTimeout } from "../shrink/story/idle-timeout.ts";
import { ms } from "../shrink/story/words.ts";
import { type Change, changesOf } from "./changes.ts";
import { cutWords, eventWords } from "./event-words.ts";
import { missedMessages } from "./missed-messages.ts";
import { type Answer, answerAt } from "./requests.ts";
import { isRedirectToEntry, isStoreAnswer, previousReport } from "./async-events.ts";
import { valueSourceOf } from "./value-source.ts";

/** An event that led to a failure: its index in the execution, and a sentence. */
export type Cause = { readonly event: number; readonly text: string };

const most = 8;

/**
 * Selects at most eight events that led to a failure, in the order of time. They are the failing event (by default the first
 * violation) with the messages that triggered it, the matching change at another node, recent faults, a lost or late
 * message, and the latest changes of the nodes involved. If a client gets an answer at the failing event, they include its
 * request, the operation that contradicts it, and both arrivals of a repeated request that can explain it. That operation is a
 * guess, unless the `verdict` on the run's history names it. If an async service answers a read, they show where it got the value.
 * Handlers are opaque, so the selection is a heuristic, and other events may matter too.
 */
export function causesOf(
  execution: Execution,
  failing: number = execution.violations[0]?.event ?? execution.events.length - 1,
  verdict?: Verdict,
): Cause[] {
  const { events } = execution;
  if (events[failing] === undefined) return [];
  const chain = triggersOf(execution, failing, 4);
  const rival = rivalOf(execution, failing);
  const direct = [...chain, ...(rival === null ? [] : triggersOf(execution, rival, 2))];
  const past = new Set([
    ...causalPast(execution, failing),
    ...(rival === null ? [] : causalPast(execution, rival)),
  ]);
  const outages = new Map<number, number>();
  for (let i = 0; i <= failing; i++) {
    const { kind, node } = events[i]!;
    if (kind === "crash" || kind === "restart" || (kind === "pause" && past.has(i))) outages.set(node, i);
  }
  const faults = [...outages.values()].sort((a, b) => b - a).slice(0, 2);
  // A late message explains nothing without the change that its receiver has made in the meantime.
  const [ownChange = failing] = earlierChanges(execution, [failing]);
  const report = previousReport(execution, failing);
  const reportChain = report === null ? [] : triggersOf(execution, report, 3);
  const answer = answerAt(execution, failing, verdict);
  const missed = missedMessages(execution, failing, answer);
  const sends = missed.map(({ sentBy }) => sentBy);
  const [decisive, framing] = answer ? eventsAround(answer) : [[], []];
  const trail = answer ? trailOfValue(execution, answer) : [];
  const isDuringTrail = (event: number) => trail.some((step) => step <= event);
  const cuts = latestCut(execution, failing, events[Math.min(...trail)]?.at);
  const essential = [
    ...chain.slice(0, 2),
    ...decisive,
    ...faults.filter(isDuringTrail),
    ...trail,
    ...(report === null ? [ownChange, rival ?? failing] : reportChain.slice(0, 2)),
    ...faults,
    ...sends,
    ...framing,
  ];
  // The server of the contradicting operation may be the one that went wrong, such as a second primary.
  const witnessed = answer?.witness?.received.slice(0, 1) ?? [];
  const background = direct.some((event) => isServer(execution, event))
    ? earlierChanges(execution, [...direct, ...witnessed])
    : latestSteps(execution, failing);
  const chosen = [...new Set([...essential, ...chain, ...reportChain, ...direct, ...background])]
    .filter((event) => !isIdleTimeout(execution, event))
    .filter((event) => event === failing || !isRedirectToEntry(execution, event))
    .slice(0, most - cuts.length)
    .map((event) => {
      const words = eventWords(execution, event, missed[sends.indexOf(event)]);
      return { event, text: `At ${ms(events[event]!.at)} ${words}.` };
    });
  return [...cuts, ...chosen].sort((a, b) => a.event - b.event);
}

/** The events without which a wrong answer makes no sense, and those that tell what the clients had asked. */
function eventsAround({ request, witness, repeat }: Answer): [decisive: number[], framing: number[]] {
  const decisive = [witness?.answered ?? [], repeat?.events ?? []].flat();
  return [decisive, [witness?.received[0] ?? [], request.asked].flat()];
}

/** How an async service got the value that a client read, and how far the contradicting request came. */
function trailOfValue(execution: Execution, { request, witness }: Answer): number[] {
  const source = valueSourceOf(execution, request);
  if (source === null) return [];
  const arrival = witness?.received.find((event) => !isRedirectToEntry(execution, event));
  const passedOn = execution.envelopes.find(({ sentBy }) => sentBy === arrival)?.deliveredBy;
  return [arrival ?? [], triggersOf(execution, source, 3), passedOn ?? []]
    .flat()
    .filter((event) => event < request.answered! && isServer(execution, event));
}

/** An event, the event that sent its message, and so on. A disk write or a store's answer stands for the step that asked for it. */
function triggersOf(execution: Execution, last: number, count: number): number[] {
  const { events, envelopes } = execution;
  const chain: number[] = [];
  for (let i: number | undefined = last; i !== undefined && events[i] && chain.length < count;) {
    if (i !== last && isRedirectToEntry(execution, i)) break;
    const { kind, envelope, wroteBy, setBy }: Execution["events"][number] = events[i]!;
    const isFromStore = isStoreAnswer(execution, i);
    if (i === last || (kind !== "sync" && !isFromStore)) chain.push(i);
    if (isFromStore) i = setBy;
    else i = envelope === undefined ? wroteBy : envelopes[envelope]!.sentBy;
  }
  return chain;
}

const isServer = ({ events, nodes, clients }: Execution, event: number): boolean =>
  events[event]!.node < nodes.length - clients;

/** The latest event of another node that is most like this one, such as the election of the other leader. */
function rivalOf(execution: Execution, event: number): number | null {
  if (!isServer(execution, event)) return null;
  const own = new Map(changesOf(execution, event).map(({ path, after }) => [path, after]));
  let best: { event: number | null; score: number } = { event: null, score: 0 };
  for (let i = event - 1; i >= 0 && own.size > 0; i--) {
    if (execution.events[i]!.node === execution.events[event]!.node || !isServer(execution, i)) continue;
    const shared = changesOf(execution, i).filter(({ path }) => own.has(path));
    const score = shared.length + 2 * shared.filter(({ path, after }) => own.get(path) === after).length;
    if (score > best.score) best = { event: i, score };
  }
  return best.event;
}

/** What the servers last did among themselves, which is all there is to see if a client waits in vain. */
function latestSteps(execution: Execution, failing: number): number[] {
  const { events } = execution;
  const latest = new Map<string, number>();
  for (let i = 0; i < failing; i++) {
    const { node, kind } = events[i]!;
    const isStep = kind === "message" || kind === "timer";
    if (isStep && triggersOf(execution, i, 2).every((event) => isServer(execution, event)))
      latest.set(`${node} ${kind}`, i);
  }
  return [...latest.values()].sort((a, b) => b - a);
}

/** The latest changes of the servers before these events, the nearest first. */
function earlierChanges(execution: Execution, direct: readonly number[]): number[] {
  const lists = direct
    .filter((event) => isServer(execution, event))
    .map((event) => notableChanges(execution, event));
  return [1, 2, 3].flatMap((back) => lists.flatMap((list) => list.at(-back) ?? []));
}

/** The earlier changes of an event's node, without bookkeeping: a single value that changes again and again. */
function notableChanges(execution: Execution, event: number): number[] {
  const { events } = execution;
  const steps = events
    .slice(0, event)
    .flatMap(({ node }, i) =>
      node === events[event]!.node && !isIdleTimeout(execution, i)
        ? [{ i, changes: changesOf(execution, i) }]
        : [],
    );
  const alone = new Map<string, number>();
  for (const { changes } of steps)
    if (changes.length === 1) alone.set(changes[0]!.path, (alone.get(changes[0]!.path) ?? 0) + 1);
  const isRare = ({ path }: Change) => (alone.get(path) ?? 0) < 6;
  const changing = steps.filter(({ changes }) => changes.length > 0);
  const notable = changing.filter(({ changes }) => changes.some(isRare));
  const isItselfNotable = changesOf(execution, event).some(isRare);
  return (notable.length > 0 || isItselfNotable ? notable : changing).map(({ i }) => i);
}

/** A partition that ended before the time `storyBeginsAt` is left out. */
function latestCut({ cuts, events, nodes }: Execution, failing: number, storyBeginsAt = 0): Cause[] {
  const cut = cuts.findLast(({ since }) => since <= events[failing]!.at);
  if (!cut || (cut.until ?? Infinity) < storyBeginsAt) return [];
  const text = `At ${ms(cut.since)} ${cutWords(cut, nodes)}.`;
  return [{ event: events.findIndex(({ at }) => at >= cut.since), text }];
}

/**
 * Tells how async services got stuck. Their deadline comes minutes after the cause, so the story skips the end of the run,
 * and shows the faults, the last success, and the first failures.
 */
import {
  type Execution,
  type ExecutionEnvelope,
  executionOf,
  type HistoryEvent,
  type Run,
} from "@lightcone/simulation";
import { isLive, kindOfOperation } from "@lightcone/simulation/parts";
import { ms, seconds } from "../shrink/story/words.ts";
import { isAtService, isFact } from "./async-events.ts";
import { callStep, eventStep, faultSteps, inOrder, isStruck, linesOf } from "./call-story.ts";
import { responseWords } from "./call-words.ts";
import { type Call, callsUntil, fieldsOf, isBetweenServices, valuesOf, withErrorResponses } from "./calls.ts";
import { changesOf } from "./changes.ts";
import { late } from "./event-words.ts";
import type { Step } from "./story-steps.ts";

/** Something was due from `since`, and has not happened by `at` (microseconds). */
export type Stuck = {
  readonly since: number;
  readonly at: number;
  /** The first operation of a client that has had no success since. Missing if a property has missed its deadline. */
  readonly first?: HistoryEvent;
  /** Whether the client waits for that very operation, while its others may succeed. */
  readonly isRepeated?: boolean;
};

/** Fast polling makes runs of millions of events. A story reads this many before and after `since`. */
const mostEvents = { before: 150_000, after: 50_000 };
const mostFaults = 6;
const mostTroubles = 6;
const mostInnerCalls = 3;

/** One step per line. Null if the end of the run tells the failure as well, or if the nodes are not async services. */
export function tellStuckStory(run: Run, stuck: Stuck): string[] | null {
  if (!isLive(run.protocol) || (!stuck.first && run.struckFaults.length === 0)) return null;
  const execution = cutExcerpt(run, stuck);
  const last = execution.events.length - 1;
  const calls = withErrorResponses(execution, callsUntil(execution, last), run.trace.errorResponses);
  const wait =
    stuck.first && (stuck.isRepeated ? findRepeats : findWait)(execution, calls, stuck, stuck.first);
  const struck = calls.filter((call) => isStruck(execution, call));
  const allFaults = inOrder([
    ...faultSteps(execution, last),
    ...struck.map((call) => callStep(execution, call, last)),
  ]);
  const open = wait ? undefined : findOpenRequest(execution, calls, stuck, allFaults[0]?.at ?? 0);
  const faults = selectFaults(allFaults, stuck.first?.at ?? open?.[0]!.envelope.sentAt ?? stuck.since);
  const troublesFrom = wait?.success?.call.envelope.sentAt ?? faults[0]?.at ?? 0;
  const later = calls.filter(({ envelope }) => envelope.sentAt >= troublesFrom);
  const inner = calls.filter(({ envelope }) => isBetweenServices(execution, envelope));
  const troubles = listFirstTroubles(execution, later);
  const report = wait ? -1 : findLastReport(execution);
  const chosen = new Set([
    ...(wait ? [wait.success?.call ?? [], wait.failures].flat() : []),
    ...(open ? selectAttempts(execution, calls, open) : []),
    ...troubles,
    ...listSources(execution, inner, troubles),
    ...listCallsBeforeFaults(execution, inner, faults),
    // If the services have stopped calling each other, their last call may be the reason.
    ...inner.slice(-1).filter(({ envelope }) => !wait || envelope.sentAt < stuck.since),
    ...calls.filter(({ arrival }) => arrival === report),
  ]);
  const steps = [...chosen].map((call) =>
    callStep(execution, call, last, call === wait?.success?.call ? wait.success.label : undefined),
  );
  const isTold = (step: Step) =>
    steps.some(({ order, words }) => order === step.order && words === step.words);
  const others = faults.filter((step) => !isTold(step));
  if (report >= 0 && ![...steps, ...others].some(({ order }) => order === report))
    others.push(eventStep(execution, report));
  const omitted = allFaults.length - faults.length;
  return [
    ...(open ? [describeOpenRequest(execution, open[0]!)] : []),
    ...(omitted > 0 ? [`(${faults.length} of ${allFaults.length} faults)`] : []),
    ...linesOf(inOrder([...steps, ...others])),
    wait?.ending ??
      `The property stays false for ${seconds((stuck.at - stuck.since) / 1000)}, until its deadline.`,
  ];
}

function cutExcerpt(run: Run, { since, at }: Stuck): Execution {
  const { events } = run.trace;
  const countUntil = (time: number) => {
    let count = events.length;
    while (count > 1 && events.at.at(count - 1) > time) count--;
    return count;
  };
  const middle = countUntil(since);
  const from = Math.max(0, middle - mostEvents.before);
  const end = Math.min(countUntil(at), middle + mostEvents.after);
  return executionOf(run, { from, limit: end - from });
}

/** The calls that tell a client's wait, and a sentence about the rest of it. */
function findWait(execution: Execution, calls: readonly Call[], stuck: Stuck, first: HistoryEvent) {
  const { client } = first;
  const kind = kindOfOperation(first.operation);
  const requests = calls.filter(({ envelope }) => {
    const { operation } = fieldsOf(execution, envelope);
    return operation !== undefined && kindOfOperation(operation) === kind;
  });
  const isOwn = ({ envelope }: Call) => execution.nodes[envelope.from] === client;
  const successes = requests.filter(({ answer }) => answer && fieldsOf(execution, answer).outcome === "ok");
  const ownSuccess = successes.findLast((call) => isOwn(call) && call.envelope.sentAt < first.at);
  const othersSucceed = successes.some(({ envelope }) => envelope.sentAt > stuck.since);
  const success = othersSucceed ? ownSuccess : successes.at(-1);
  const label = `${othersSucceed ? `${client}'s` : "the"} last successful ${kind}`;
  const attempts = requests.filter((call) => isOwn(call) && call.envelope.sentAt >= first.at);
  const arrived = attempts.filter(({ arrival }) => arrival !== null);
  const afterFaults = arrived.find(({ envelope }) => envelope.sentAt >= stuck.since);
  const answered = arrived.findLast((call) => statusOf(execution, call) >= 400);
  const response = answered
    ? `its request at ${ms(answered.envelope.sentAt)} still gets ${responseWords(execution, answered)}`
    : "it gets no response";
  return {
    success: success && { call: success, label },
    failures: [
      arrived[0] ?? attempts[0] ?? [],
      afterFaults ? [afterFaults, ...listInnerCalls(execution, calls, afterFaults)] : [],
    ].flat(),
    ending: `${client} waits for a successful ${kind} for ${seconds((stuck.at - first.at) / 1000)}, until the deadline, and ${response}.`,
  };
}

/** The same for one operation that its client keeps repeating. */
function findRepeats(execution: Execution, calls: readonly Call[], stuck: Stuck, first: HistoryEvent) {
  const attempts = groupAttempts(execution, calls).get(first.id) ?? [];
  const answered = attempts.findLast((call) => statusOf(execution, call) >= 400);
  const response = answered ? `still gets ${responseWords(execution, answered)}` : "gets no response";
  return {
    success: undefined,
    failures: selectAttempts(execution, calls, attempts),
    ending: `${first.client} repeats request ${first.id} for ${seconds((stuck.at - stuck.since) / 1000)}, until the deadline, and ${response}.`,
  };
}

/** The attempts that have arrived, by the id of their request. */
const groupAttempts = (execution: Execution, calls: readonly Call[]) =>
  Map.groupBy(
    calls.filter(
      ({ envelope, arrival }) => arrival !== null && fieldsOf(execution, envelope).type === "Request",
    ),
    ({ envelope }) => fieldsOf(execution, envelope).id,
  );

/** The first attempt at a request with its calls, and the first other one that has a response. */
function selectAttempts(
  execution: Execution,
  calls: readonly Call[],
  [first, ...later]: readonly Call[],
): Call[] {
  if (!first) return [];
  const answered = later.find(({ answer, error }) => answer ?? error);
  return [first, ...listInnerCalls(execution, calls, first), ...(answered ? [answered] : [])];
}

/**
 * The attempts at the oldest request that got no response or a server's error, once the faults had begun. A request that has
 * succeeded later counts only if there is no other.
 */
function findOpenRequest(execution: Execution, calls: readonly Call[], { since }: Stuck, faultAt: number) {
  function isInterrupted(call: Call): boolean {
    const { envelope, answer, error } = call;
    const end = answer?.sentBy ?? error?.event;
    if (envelope.sentAt >= since) return false;
    return end === undefined || (statusOf(execution, call) >= 500 && execution.events[end]!.at >= faultAt);
  }
  const isSuccess = ({ answer }: Call) => answer !== null && fieldsOf(execution, answer).outcome === "ok";
  const interrupted = [...groupAttempts(execution, calls).values()].filter((each) =>
    each.some(isInterrupted),
  );
  return interrupted.find((attempts) => !attempts.some(isSuccess)) ?? interrupted[0];
}

function describeOpenRequest(execution: Execution, { envelope }: Call): string {
  const { id, operation } = fieldsOf(execution, envelope);
  return `The oldest request that a fault left open is ${id}, ${kindOfOperation(operation!)}, sent at ${ms(envelope.sentAt)}.`;
}

/** The first calls that a service makes while it handles a request. Some may belong to other requests. */
function listInnerCalls(execution: Execution, calls: readonly Call[], request: Call): Call[] {
  const end = request.answer?.sentBy ?? request.error?.event ?? request.arrival!;
  return calls
    .filter(({ envelope }) => envelope.from === request.envelope.to && isBetweenServices(execution, envelope))
    .filter(({ envelope }) => envelope.sentBy >= request.arrival! && envelope.sentBy <= end)
    .slice(0, mostInnerCalls);
}

/** The last faults before the wait may have caused it, and the very last ones may have spoiled the recovery. */
function selectFaults(faults: readonly Step[], waitAt: number): Step[] {
  const earlier = faults.filter(({ at }) => at <= waitAt);
  const ranked = new Set([...earlier.slice(-mostFaults / 2), ...faults.toReversed()]);
  return inOrder([...ranked].slice(0, mostFaults));
}

/** The first call with each kind of error, and the first ones that are late, lost or never answered. */
function listFirstTroubles(execution: Execution, calls: readonly Call[]): Call[] {
  const firsts = new Map<string, Call>();
  for (const call of calls) {
    const trouble = nameTrouble(execution, call);
    if (trouble !== null && !firsts.has(trouble)) firsts.set(trouble, call);
  }
  return [...firsts.values()].slice(0, mostTroubles);
}

function nameTrouble(execution: Execution, call: Call): string | null {
  const { envelope, arrival, answer, error } = call;
  const isInner = isBetweenServices(execution, envelope);
  if (arrival === null) return isInner && envelope.fate !== "pending" ? `${envelope.to} unreached` : null;
  // The calls at the end of the run have had no time for a response.
  if (!answer && !error) return envelope.sentAt < execution.endedAt / 2 ? `${envelope.to} silent` : null;
  const status = statusOf(execution, call);
  if (status < 400) return isInner && [envelope, answer!].some(isLateOrLost) ? "late" : null;
  // Bodies often differ only in an id or a time.
  return `${envelope.to} ${status} ${responseWords(execution, call).replaceAll(/\w*\d\w*/g, "")}`;
}

const statusOf = (execution: Execution, { answer, error }: Call): number =>
  error?.status ?? (answer && fieldsOf(execution, answer).status) ?? 0;

const isLateOrLost = ({ sentAt, arrivesAt }: ExecutionEnvelope): boolean =>
  (arrivesAt ?? Infinity) - sentAt >= late;

/** For each refused call between services, the call that introduced its newest value, such as a token or a key. */
function listSources(execution: Execution, inner: readonly Call[], troubles: readonly Call[]): Call[] {
  const firstUses = new Map<string, number>();
  for (const [index, call] of inner.entries())
    for (const value of valuesOf(execution, call)) if (!firstUses.has(value)) firstUses.set(value, index);
  return troubles
    .filter((call) => inner.includes(call) && statusOf(execution, call) >= 400)
    .flatMap((call) => {
      const place = inner.indexOf(call);
      const uses = valuesOf(execution, call).map((value) => firstUses.get(value)!);
      return inner[Math.max(-1, ...uses.filter((use) => use < place))] ?? [];
    });
}

/** What the services last did before the first fault, and before the last one. */
function listCallsBeforeFaults(
  execution: Execution,
  inner: readonly Call[],
  faults: readonly Step[],
): Call[] {
  return [faults[0] ?? [], faults.at(-1) ?? []]
    .flat()
    .flatMap(
      ({ order, at }) =>
        inner.findLast(
          ({ arrival }) => arrival !== null && arrival !== order && execution.events[arrival]!.at <= at,
        ) ?? [],
    );
}

/** A property reads what the services have reported. */
const findLastReport = (execution: Execution): number =>
  execution.events.findLastIndex(
    ({ kind }, event) =>
      kind !== "start" && isAtService(execution, event) && changesOf(execution, event).some(isFact),
  );

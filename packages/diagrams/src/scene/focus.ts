/** Chooses the events, nodes and messages that the scene of a failure shows. */
import { causesOf } from "@lightcone/checkers/causes";
import type { Verdict } from "@lightcone/histories";
import type { Execution } from "@lightcone/simulation";
import { isIdleTimer, linksOf, throwingEvent } from "@lightcone/simulation/parts";
import { nodesInConflict } from "./conflict.ts";
import { type Focus, stagedFor, type Staging } from "./staging.ts";

type Failure = {
  /** The index of the event at which a check fails. */
  readonly event: number;
  /** True if the check blames this event, and false if the run only stalls there. Otherwise the run's own records decide. */
  readonly isChosen?: boolean | undefined;
  readonly headline?: string;
  /** The name of the node that did wrong. */
  readonly culprit?: string | undefined;
  /** The verdict on the run's history, whose conflict is among the causes. */
  readonly historyVerdict?: Verdict | undefined;
};

/** The staging of a run in which a check fails. */
export function focusedOn(failure: Failure, whole: Staging): Staging {
  const { event, headline = "", historyVerdict } = failure;
  const { execution } = whole;
  const { events } = execution;
  const culprit = execution.nodes.findIndex((name) => name === failure.culprit);
  const named = [...new Set([...(culprit === -1 ? [] : [culprit]), ...namedNodes(execution, headline)])];
  const staging = withSeatsFor(named, stagedFor(headline, whole));
  const hasChecks = execution.appearance?.checks !== undefined;
  const causes = hasChecks
    ? tellingEvents(execution, event)
    : causesOf(execution, event, historyVerdict).map((cause) => cause.event);
  const steps = stepsTo(
    execution,
    event,
    [...causes, ...contradictingAnswer(execution, historyVerdict)],
    named,
  );
  const { node } = events[event]!;
  const inConflict = nodesInConflict(staging, event);
  // The checks of a scene blame no event: the last answer may well be true.
  const isAtFault = hasChecks ? throwingEvent(execution) === event : isKnownToFail(execution, failure);
  const isAboutEvent = isAtFault || (!hasChecks && failure.isChosen === false);
  const marked = [...new Set([...(isAtFault ? [node] : []), ...inConflict])];
  const messages = new Set([
    ...steps.flatMap((step) => events[step]!.envelope ?? []),
    ...(isAboutEvent ? missingMessages(staging, event) : []),
    ...faultyMessages(execution, steps),
    ...(execution.appearance?.mustLabel ?? []),
  ]);
  const involved = steps.toReversed().flatMap((step) => nodesOf(execution, step));
  const isOnStage = (other: number) => !hasChecks || !staging.offstage.includes(other);
  // A headline about the whole run may mean any client without naming it.
  const others = isAboutEvent ? [] : [...execution.nodes.keys()].filter(isOnStage);
  const nodes = [...new Set([...named, ...marked, ...involved, ...others])];
  const focus: Focus = {
    event,
    headline,
    steps,
    nodes,
    marked,
    messages,
    ...(culprit !== -1 && { culprit }),
  };
  return { ...staging, focus };
}

const MOST_TOLD = 40;

/** The checks of a scene judge its whole run, so their failure is told like that scene. A long one keeps its beginning and its faults. */
function tellingEvents(execution: Execution, failing: number): number[] {
  const { events, appearance } = execution;
  const all = [...events.keys()].slice(0, failing);
  const told =
    appearance?.narration?.map(({ event }) => event) ?? all.filter((event) => !isIdleTimer(execution, event));
  const outages = all.filter((event) => ["crash", "restart", "pause"].includes(events[event]!.kind));
  return [...told.slice(0, MOST_TOLD), ...outages];
}

export const wordsIn = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? [];

/** A sentence may write "the phone" for Phone, but "a" is not A. */
function namedNodes({ nodes }: Execution, headline: string): number[] {
  const normalized = (text: string) => {
    const words = wordsIn(text).map((word) => (word.length > 1 ? word.toLowerCase() : word));
    return ` ${words.join(" ")} `;
  };
  const sentence = normalized(headline);
  return nodes.flatMap((name, node) => (sentence.includes(normalized(name)) ? node : []));
}

/** Draws these nodes like busy ones, even if nothing happens to them. */
function withSeatsFor(nodes: readonly number[], staging: Staging): Staging {
  const { execution, clients, servers, idle, hasShortNames } = staging;
  const added = nodes.filter((node) => !clients.some((client) => client.node === node));
  return {
    ...staging,
    servers: [...new Set([...servers, ...added])].sort((a, b) => a - b),
    idle: idle.filter((node) => !nodes.includes(node)),
    hasShortNames: hasShortNames && added.every((node) => execution.nodes[node]!.length <= 2),
  };
}

/** The event at which the other client in a verdict got its answer. The causes have it only for standard clients. */
function contradictingAnswer({ events, nodes }: Execution, verdict: Verdict | undefined): number[] {
  // A page passes on the sandbox's verdict unchecked.
  const other = verdict?.kind === "illegal" ? verdict.evidence?.conflict?.operation : undefined;
  const event = events.findIndex(({ node, at }) => nodes[node] === other?.client && at === other?.returnedAt);
  return event === -1 ? [] : [event];
}

const MOST_ADDED = 3;

/** The causes, the last event of each named node that has none among them, and the failing event. */
function stepsTo(
  execution: Execution,
  failing: number,
  causes: readonly number[],
  named: readonly number[],
): number[] {
  const { events, carried = 0 } = execution;
  const added = named
    .filter((node) => [...causes, failing].every((cause) => events[cause]!.node !== node))
    .slice(0, MOST_ADDED)
    .flatMap((node) => linksOf(execution).byNode[node]!.findLast((event) => event < failing) ?? []);
  const earlier = [...causes, ...added].filter(
    (event) => event >= carried && event < failing && events[event]!.kind !== "start",
  );
  return [...new Set(earlier)].sort((a, b) => a - b).concat(failing);
}

/** A check of a run's outcome fails at its last event, which may have nothing to do with the mistake. */
function isKnownToFail(execution: Execution, { event, isChosen, historyVerdict }: Failure): boolean {
  const { events, violations, appearance } = execution;
  if (isChosen === false) return false;
  return (
    (isChosen === true && events[event]!.kind !== "start") ||
    historyVerdict?.kind === "illegal" ||
    appearance?.wrongAnswer === event ||
    violations.some((violation) => violation.event === event)
  );
}

/** The node of an event, and the sender of its message. */
function nodesOf({ events, envelopes }: Execution, event: number): number[] {
  const { node, envelope } = events[event]!;
  return envelope === undefined ? [node] : [node, envelopes[envelope]!.from];
}

const MOST_AWAITED = 3;

/**
 * The messages that the failing node has not received in time: those that a timer has not waited for, or else the oldest news.
 * If a client gets an answer, they are those of its server when it answered.
 */
function missingMessages({ execution, servers }: Staging, failing: number): number[] {
  const { events, envelopes } = execution;
  const answer = servers.includes(events[failing]!.node)
    ? undefined
    : envelopes[events[failing]!.envelope ?? -1];
  const moment = answer?.sentBy ?? failing;
  const { node, kind, setBy } = events[moment] ?? events[failing]!;
  if (kind === "start") return [];
  const underWay = [...envelopes.keys()].filter((index) => {
    const { sentBy, deliveredBy, fate } = envelopes[index]!;
    return sentBy < moment && (fate === "pending" || (deliveredBy ?? -1) > moment);
  });
  const incoming = underWay.filter((index) => envelopes[index]!.to === node);
  if (kind === "timer") {
    // If the node's own question is still on its way, nothing from that peer can be the answer.
    const questions = underWay.filter((index) => envelopes[index]!.sentBy === setBy);
    const byPeer = Map.groupBy([...questions, ...incoming], (index) => {
      const { from, to } = envelopes[index]!;
      return from === node ? to : from;
    });
    return [...byPeer.values()].map(([first]) => first!).slice(0, MOST_AWAITED);
  }
  const isNews = (index: number) => {
    const arrival = events[envelopes[index]!.deliveredBy ?? -1];
    return arrival === undefined || arrival.before !== arrival.after;
  };
  return incoming.filter(isNews).slice(0, 1);
}

/** The latest messages that a fault struck or that were lost. Those that one of the steps sent are preferred. */
function faultyMessages({ envelopes, faults = [] }: Execution, steps: readonly number[]): number[] {
  const struck = new Set(faults.map(({ envelope }) => envelope));
  const faulty = [...envelopes.keys()].filter((index) => {
    const { sentBy, fate } = envelopes[index]!;
    return sentBy <= steps.at(-1)! && (struck.has(index) || (fate !== "delivered" && fate !== "pending"));
  });
  const isTelling = (index: number) => struck.has(index) || steps.includes(envelopes[index]!.sentBy);
  return faulty.sort((a, b) => Number(isTelling(a)) - Number(isTelling(b))).slice(-MOST_FAULTS);
}

/** The most faults of the network that the story of a failure tells. */
export const MOST_FAULTS = 3;

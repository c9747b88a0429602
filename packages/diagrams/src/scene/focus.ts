/** Chooses the events, nodes and messages that the scene of a failure shows. */
import { causesOf } from "@lightcone/checkers/causes";
import type { Verdict } from "@lightcone/histories";
import { type Execution, linksOf } from "@lightcone/simulation";
import { nodesInConflict } from "./conflict.ts";
import { speechOf } from "./speech.ts";
import { type Focus, stagedFor, type Staging } from "./staging.ts";

type Failure = {
  /** The index of the event at which a check fails. */
  readonly event: number;
  readonly headline?: string;
  /** The verdict on the run's history, whose conflict is among the causes. */
  readonly historyVerdict?: Verdict | undefined;
};

/** The staging of a run in which a check fails. */
export function focusedOn({ event, headline = "", historyVerdict }: Failure, whole: Staging): Staging {
  const { execution } = whole;
  const { events } = execution;
  const named = namedNodes(execution, headline);
  const staging = withSeatsFor(named, stagedFor(headline, whole));
  const causes = causesOf(execution, event, historyVerdict).map((cause) => cause.event);
  const steps = stepsTo(execution, event, causes, named);
  const { node } = events[event]!;
  const inConflict = nodesInConflict(staging, event);
  const isAtFault = named.includes(node) || isKnownToFail(staging, event);
  const marked = [...new Set([...(isAtFault ? [node] : []), ...inConflict])];
  const messages = new Set([
    ...steps.flatMap((step) => events[step]!.envelope ?? []),
    ...missingMessages(staging, event, [node, ...marked, ...named]),
    ...faultyMessages(execution, steps),
    ...(execution.appearance?.mustLabel ?? []),
  ]);
  const involved = steps.toReversed().flatMap((step) => nodesOf(execution, step));
  const nodes = [...new Set([...named, ...marked, ...involved])];
  const focus: Focus = { event, headline, steps, nodes, marked, messages };
  return { ...staging, focus };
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
function isKnownToFail({ execution, servers }: Staging, event: number): boolean {
  const { events, violations, appearance } = execution;
  const { node } = events[event]!;
  return (
    violations.some((violation) => violation.event === event) ||
    appearance?.wrongAnswer === event ||
    (!servers.includes(node) && speechOf(execution, node).some((speech) => speech.event === event)) ||
    events.slice(event + 1).some(({ before, after }) => before !== after)
  );
}

/** The node of an event, and the sender of its message. */
function nodesOf({ events, envelopes }: Execution, event: number): number[] {
  const { node, envelope } = events[event]!;
  return envelope === undefined ? [node] : [node, envelopes[envelope]!.from];
}

const MOST_MESSAGES = 2;

/**
 * The messages that are still on their way at the failure. Of a crowd, only the oldest ones to these nodes remain. If a client
 * gets an answer, they are those that its server had not received when it answered.
 */
function missingMessages(
  { execution, servers }: Staging,
  failing: number,
  nodes: readonly number[],
): number[] {
  const { events, envelopes } = execution;
  const { node, envelope = -1 } = events[failing]!;
  const answer = servers.includes(node) ? undefined : envelopes[envelope];
  const moment = answer?.sentBy ?? failing;
  const underWay = [...envelopes.keys()].filter((index) => {
    const { sentBy, deliveredBy, fate } = envelopes[index]!;
    return sentBy < moment && (fate === "pending" || (deliveredBy ?? -1) > moment);
  });
  if (answer === undefined && underWay.length <= MOST_MESSAGES) return underWay;
  return [...new Set(answer ? [answer.from] : nodes)]
    .flatMap((receiver) => underWay.filter((index) => envelopes[index]!.to === receiver))
    .slice(0, MOST_MESSAGES);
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

/** Checks on the messages and timers of a run. They use senders, receivers and times, but no names or contents. */
import { fails } from "lightcone/checkers/judge";
import { executionOf, type Run } from "lightcone/simulation";
import { type Answer, describeRequest } from "./cluster.ts";

/** The messages that were sent, without the network's duplicates. */
export function messagesOf({ trace: { envelopes }, names }: Run) {
  return Array.from({ length: envelopes.length }, (_, row) => row)
    .filter((row) => envelopes.copy.at(row) === 0)
    .map((row) => ({
      from: names[envelopes.from.at(row)]!,
      to: names[envelopes.to.at(row)]!,
      nth: envelopes.index.at(row) + 1,
      atMs: envelopes.sentAt.at(row) / 1000,
      arrivesAtMs: envelopes.arrivesAt.at(row) / 1000,
    }));
}

export function silentServer(run: Run, node: string, sinceMs: number) {
  if (messagesOf(run).some(({ from, atMs }) => from === node && atMs >= sinceMs)) return null;
  const says = `${node} stepped down and then heard from no leader for more than a second, but it never asked for votes.`;
  return fails(says, { reason: "no election timer" });
}

/**
 * Finds a server that refuses a vote within its term and still restarts its election timer. A step that starts a
 * candidacy reveals both things: its timer is the election timer, and its messages ask for votes.
 */
export function postponedElection({ facts }: Answer, run: Run) {
  const { events, envelopes, timers, states, nodes, skipped = 0 } = executionOf(run);
  const stepOf = (event: number) => events[events[event]!.wroteBy ?? event]!;
  const factsAround = ({ before, after }: (typeof events)[number]) =>
    [facts(states[before ?? after]), facts(states[after])] as const;
  const isCandidacy = (step: (typeof events)[number]) => {
    const [before, after] = factsAround(step);
    return after.role === "candidate" && after.term > before.term;
  };
  const electionTimers = new Set(events.filter(isCandidacy).map(({ timer }) => timer));
  const dueAt = new Map<number, number>();
  for (const timer of timers.filter(({ name }) => electionTimers.has(name))) {
    const isPostponed = timer.dueAt > (dueAt.get(timer.node) ?? Infinity) + 1_000;
    dueAt.set(timer.node, timer.dueAt);
    const step = stepOf(timer.setBy);
    const request = envelopes[step.envelope ?? -1];
    if (!isPostponed || !request || !isCandidacy(stepOf(request.sentBy))) continue;
    const [before, after] = factsAround(step);
    if (before.term !== after.term || after.votedFor === nodes[request.from]) continue;
    const says = `${nodes[step.node]} did not give ${nodes[request.from]} its vote and stayed in term ${after.term}, but restarted its timer “${timer.name}”.`;
    return fails(says, { reason: "refusal restarts the timer", event: skipped + events.indexOf(step) });
  }
  return null;
}

/** Finds a client that got both results for one compare-and-set. A client may have missed the first one. */
export function changedResult(run: Run) {
  const { envelopes } = run.trace;
  const replies = envelopes.message as { type: string; id?: string; outcome?: string; result?: unknown }[];
  for (const { id, client, operation } of run.history) {
    if ((operation as { f: string }).f !== "cas") continue;
    const own = replies.filter(
      (reply) => reply.type === "Reply" && reply.id === id && reply.outcome === "ok",
    );
    const other = own.find(({ result }) => result !== own[0]!.result);
    if (!other) continue;
    const says = `The request ${describeRequest(run, id)} of ${client} was first answered with ${JSON.stringify(own[0]!.result)}, but its retry with ${JSON.stringify(other.result)}.`;
    return fails(says, { reason: "another result", event: envelopes.sentBy.at(replies.indexOf(other)) });
  }
  return null;
}

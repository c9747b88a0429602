/** What the opponent's crash loses, unlike a reader's: the writes that are not synced, and calls of a service that are in flight. */
import type { PlainTurn } from "@lightcone/contract/moves";
import type { Execution } from "@lightcone/simulation";
import { resumedAtIn } from "@lightcone/simulation/parts";
import { readType } from "../rules/messages.ts";
import { readAllowedFaults } from "../rules/nodes.ts";
import type { Edit } from "../rules/turns.ts";

type Move = Omit<PlainTurn, "until">;

/** A page replays at most 100 edits, and the later moves of a play need some of them. */
const MOST_LOSSES = 80;

export const loseUnsyncedWrites = <One extends { readonly edit: Edit }>(one: One): One =>
  one.edit.kind === "crash" ? { ...one, edit: { ...one.edit, disk: "synced" } } : one;

/**
 * The envelopes that the crashes of a move can lose with them: each call in flight, and then all of them. A process that dies
 * may never have sent a call that it has begun.
 */
export function listCallLosses(
  { execution, turns }: { readonly execution: Execution; readonly turns: readonly PlainTurn[] },
  move: Move,
): number[][] {
  const calls = listCallsInFlight(execution, move);
  const earlier = turns.flatMap(({ edits }) => edits);
  const mayLoseAll = calls.length > 1 && earlier.length + calls.length <= MOST_LOSSES;
  return [...calls.map((call) => [call]), ...(mayLoseAll ? [calls] : [])];
}

export function listCallsInFlight(execution: Execution, { now, edits }: Move): number[] {
  // The simulator refuses a loss on reliable links.
  if (!readAllowedFaults(execution).lose) return [];
  return edits.flatMap(({ edit }) =>
    edit.kind === "crash" ? listCallsOfService(execution, String(edit.node), now.micros) : [],
  );
}

/** The losses come first, because the sandbox refuses a last edit that changes the past, as a loss does if it replaces an earlier delay. */
export function loseCalls<One extends Move>(
  { envelopes, nodes }: Execution,
  move: One,
  calls: readonly number[],
): One {
  const losses = calls.map((call): { edit: Edit } => {
    const { from, to, nth } = envelopes[call]!;
    return { edit: { kind: "drop", from: nodes[from]!, to: nodes[to]!, nth, withCrash: true } };
  });
  return { ...move, edits: [...losses, ...move.edits] };
}

/** The envelopes of the calls that a service has made since its last crash, and that arrive only after a crash at this moment. */
function listCallsOfService(execution: Execution, service: string, micros: number): number[] {
  const { envelopes, events, messages, nodes, states } = execution;
  const sender = nodes.indexOf(service);
  const lastCrash = events.findLastIndex(
    ({ kind, node, at }) => kind === "crash" && node === sender && at <= micros,
  );
  const crashAt = Math.floor(micros) + 1;
  return envelopes.flatMap(({ from, message, sentBy, sentAt, arrivesAt, fate, isCopy }, envelope) => {
    if (from !== sender || sentBy < lastCrash || isCopy || fate === "lost") return [];
    const isInFlight = sentAt < crashAt && crashAt < (arrivesAt ?? 0);
    // The handlers of a protocol may also send messages of the type "Call".
    const isOfService = resumedAtIn(states[events[sentBy]!.after]) !== undefined;
    return isInFlight && isOfService && readType(messages[message]) === "Call" ? envelope : [];
  });
}

/**
 * Sends lost messages again, as the authors' library does. A replica that waits for something tells the others how far
 * it has come, and each of them repeats its own messages. Clients repeat their requests, because only the primary may
 * know them.
 */
import type { Context, MessageContext } from "@lightcone/simulation";
import {
  broadcast,
  type Message,
  type Of,
  type Pbft,
  send,
  type Seq,
  setTimer,
  type State,
  type Step,
} from "./state.ts";

/**
 * Whether a replica waits for something: the end of a view change, the execution of a request, votes, or a state. It
 * must commit requests in this view even if it has executed them in an earlier one, because others may need its votes.
 */
export const isWaiting = ({ isChanging, waiting, log, service, stable }: State): boolean =>
  isChanging ||
  waiting.length > 0 ||
  service.seq < stable.seq ||
  Object.values(log).some(({ stage }) => stage !== "committed");

const committedIn = ({ log }: State): readonly Seq[] =>
  Object.keys(log)
    .map(Number)
    .filter((seq) => log[seq]!.stage === "committed");

/** Starts the timer when a replica begins to wait. Called after each step. */
export function startStatusTimer({ options: { resendMs } }: Pbft, before: State, step: Step): Step {
  const after = step[0];
  const begins = resendMs !== null && after !== before && isWaiting(after) && !isWaiting(before);
  return begins ? [...step, setTimer("status", { afterMs: resendMs })] : step;
}

/** A replica that still waits sends its status. If it wants another view, it repeats that, too. */
export function sendStatus({ options: { resendMs } }: Pbft, state: State, { self, peers }: Context): Step {
  if (!isWaiting(state)) return [state];
  const { view, isChanging, service, stable, changes } = state;
  const change = changes.find(({ by }) => by === self);
  const messages: readonly Message[] = [
    { type: "Status", view, isChanging, stable: stable.seq, committed: committedIn(state) },
    ...(isChanging && change ? [{ type: "ViewChange", change } as const] : []),
    ...(service.seq < stable.seq ? [{ type: "Fetch", proof: stable.proof } as const] : []),
  ];
  return [
    state,
    ...messages.flatMap((message) => broadcast(peers, message)),
    setTimer("status", { afterMs: resendMs! }),
  ];
}

/**
 * Repeats this replica's messages that the other one lacks. It does so even if it wants another view by now, because
 * the others may need exactly its votes to finish the last view.
 */
export function repeatMessages(state: State, status: Of<"Status">, { self, from }: MessageContext): Step {
  return [state, ...missingMessages(state, status, self).map((message) => send(from, message))];
}

function missingMessages(state: State, other: Of<"Status">, self: string): readonly Message[] {
  const { begun, left = {}, isChanging, stable, checkpoints } = state;
  const view = begun?.value.view ?? 0;
  if (other.view > view) return [];
  if (begun && (other.view < view || other.isChanging)) return [{ type: "NewView", newView: begun }];
  const log = Object.entries(isChanging ? left : state.log);
  const votes = log.flatMap(([seq, { proposal, prepares, commits }]): readonly Message[] => {
    if (other.committed.includes(Number(seq))) return [];
    return [
      ...(proposal?.vote.by === self ? [{ type: "PrePrepare", proposal } as const] : []),
      ...prepares.filter(({ by }) => by === self).map((vote) => ({ type: "Prepare", vote }) as const),
      ...commits.filter(({ by }) => by === self).map((vote) => ({ type: "Commit", vote }) as const),
    ];
  });
  const proof = stable.seq > other.stable ? stable.proof : [];
  const told = [...proof, ...checkpoints.filter(({ by }) => by === self)];
  return [...told.map((checkpoint) => ({ type: "Checkpoint", checkpoint }) as const), ...votes];
}

/** The state of a replica, and all messages (Castro and Liskov, OSDI 1999, §4). */
import {
  type Effect,
  effects,
  type NodeId,
  type Signature,
  type Step as StepOf,
} from "@lightcone/simulation";
import type { Machine } from "../raft/index.ts";

/** Views are numbered from 0. Replica v mod n is the primary of view v, and the others are its backups. */
export type View = number;
/** The sequence number of a request in the common order, starting at 1. */
export type Seq = number;
export type Digest = string;

/** A client's request. Its timestamps grow, so replicas recognize a repeated request. */
export type Request = Signature<{ readonly timestamp: number; readonly operation: unknown }>;

export type Phase = "pre-prepare" | "prepare" | "commit";
export type Vote = Signature<{
  readonly view: View;
  readonly seq: Seq;
  readonly digest: Digest;
  readonly phase: Phase;
}>;

/** A pre-prepare and its request. `null` is the null request, which does nothing. */
export type Proposal = { readonly vote: Vote; readonly request: Request | null };
/** A prepared certificate: a pre-prepare and 2f matching prepares of different backups. */
export type Certificate = { readonly proposal: Proposal; readonly prepares: readonly Vote[] };

/** The result of all requests up to `seq`: the service's state, and the last reply to each client. */
export type Service = {
  readonly seq: Seq;
  readonly machine: unknown;
  readonly replies: Readonly<Record<NodeId, { readonly timestamp: number; readonly result: unknown }>>;
};

/** "After this request, my state has this digest." */
export type Checkpoint = Signature<{ readonly checkpoint: Seq; readonly digest: Digest }>;
/** 2f + 1 checkpoints with the same digest prove a state. The initial state needs no proof. */
export type Proof = readonly Checkpoint[];

export type ViewChange = Signature<{
  readonly to: View;
  readonly stable: Seq;
  readonly proof: Proof; //                           C in the paper
  readonly prepared: readonly Certificate[]; //       P, sorted by sequence number
}>;
export type NewView = Signature<{
  readonly view: View;
  readonly changes: readonly ViewChange[]; //         V, the new-view certificate
  readonly proposals: readonly Proposal[]; //         O, sorted by sequence number
}>;

export type Message =
  | { readonly type: "Request"; readonly request: Request }
  | { readonly type: "PrePrepare"; readonly proposal: Proposal }
  | { readonly type: "Prepare"; readonly vote: Vote }
  | { readonly type: "Commit"; readonly vote: Vote }
  | { readonly type: "Reply"; readonly view: View; readonly timestamp: number; readonly result: unknown }
  | { readonly type: "Checkpoint"; readonly checkpoint: Checkpoint }
  | { readonly type: "ViewChange"; readonly change: ViewChange }
  | { readonly type: "NewView"; readonly newView: NewView }
  /** State transfer: asks for the state that was proved. */
  | { readonly type: "Fetch"; readonly proof: Proof }
  | { readonly type: "State"; readonly service: Service; readonly proof: Proof }
  /** The progress of a replica that waits for something. Others repeat the messages that it lacks. */
  | ({ readonly type: "Status" } & Status);

export type Status = {
  readonly view: View;
  readonly isChanging: boolean;
  readonly stable: Seq; //                            its last stable checkpoint
  readonly committed: readonly Seq[]; //              committed in this view; it may lack messages about all others
};

/** The messages of the normal case, which have a view and a sequence number. */
export type Ordering = Of<"PrePrepare" | "Prepare" | "Commit">;

/**
 * "patience": a request was not executed, or a new view did not begin, in time. "status": messages may have been lost.
 */
export type Timer = "patience" | "status";

/** The messages about one sequence number in the current view. */
export type Slot = {
  readonly proposal: Proposal | null;
  readonly prepares: readonly Vote[]; //              of different backups, with any digest
  readonly commits: readonly Vote[]; //               of different replicas
  readonly stage: "begun" | "prepared" | "committed"; // committed: committed-local in the paper
};

export type State = {
  readonly view: View;
  readonly isChanging: boolean; //                    it waits for the view to begin, and does not vote
  readonly log: Readonly<Record<Seq, Slot>>; //       of this view, above the last stable checkpoint
  readonly prepared: Readonly<Record<Seq, Certificate>>; // the latest certificate of each, also from earlier views
  readonly service: Service;
  readonly waiting: readonly Request[]; //            not executed yet, oldest first
  readonly stable: { readonly seq: Seq; readonly proof: Proof }; // the last stable checkpoint: the low watermark
  readonly snapshots: readonly Service[]; //          its states at checkpoints, from the stable one on
  readonly checkpoints: Proof; //                     received from all replicas, in order of arrival
  readonly changes: readonly ViewChange[]; //         the latest of each replica, for this view or a later one
  readonly timeouts: number; //                       view changes since the last execution; each doubles the timeout
  readonly early: readonly Ordering[]; //             messages for a later view, or above the high watermark
  // Only with `resendMs`:
  readonly begun?: NewView; //                        the start of the last view in which it took part
  readonly left?: Readonly<Record<Seq, Slot>>; //     the log of that view, while it wants another one
  readonly hasCrashed?: true; //                      it does not know what it has signed, so it stays silent
};

export type Options = {
  /** The maximum number of faulty replicas; there should be 3f + 1 replicas. */
  readonly f: number;
  readonly machine: Machine;
  /** The number of requests between checkpoints: K in the paper. */
  readonly checkpointEvery: number;
  /** The distance from the low watermark (the last stable checkpoint) to the high one: L in the paper, at least K. */
  readonly window: number;
  readonly patienceMs: number;
  /** How often a waiting replica sends its status. Null: never; then links must not lose messages. */
  readonly resendMs: number | null;
  /**
   * Whether a replica writes its state to disk before it sends anything. Then it continues after a crash; otherwise it
   * stays silent.
   */
  readonly writesFirst?: boolean;
};

/** The rules behind the protocol's safety and liveness. Each mutant breaks one. */
export type Rules = {
  /** The size of a certificate: as many replicas as one can wait for. With 3f + 1 replicas, it is 2f + 1. */
  readonly quorum: (replicas: number, f: number) => number;
  /**
   * Whether a backup accepts a proposal, given the one it has already accepted for the same view and sequence number.
   */
  readonly accepts: (proposal: Proposal, known: Proposal | null) => boolean;
  /** Whether a vote with the proposal's view and sequence number counts for the proposal. */
  readonly matches: (vote: Vote, proposal: Proposal) => boolean;
  /** Whether a prepared request is executed only after 2f + 1 commits. */
  readonly waitsForCommits: boolean;
  readonly isExecuted: (service: Service, request: Request) => boolean;
  /** The certificates that a replica reports in a view change. */
  readonly tells: (state: State) => readonly Certificate[];
  /**
   * The request that a new view proposes, given the certificates that 2f + 1 replicas report for its number; null is
   * the null request.
   */
  readonly takesOver: (known: readonly Certificate[]) => Request | null;
  readonly checksNewView: boolean;
  readonly checksCertificates: boolean;
  readonly checksState: boolean;
  /** Whether a replica joins f + 1 others that want a later view. */
  readonly joinsOthers: boolean;
  /** The timeout after this number of view changes without progress. */
  readonly patienceMs: (options: Options, timeouts: number) => number;
};

export type Pbft = { readonly options: Options; readonly rules: Rules };
export type Step = StepOf<State, Message, Timer>;
export type AnEffect = Effect<Message, Timer>;
export type Of<Type extends Message["type"]> = Extract<Message, { type: Type }>;
export const { send, broadcast, setTimer, cancelTimer, sync } = effects<Message, Timer>();

/** Adds a signed message, sorted by signer. Only the latest of each signer is kept. */
export const including = <Signed extends Signature>(
  all: readonly Signed[],
  one: Signed,
): readonly Signed[] => [...all.filter(({ by }) => by < one.by), one, ...all.filter(({ by }) => by > one.by)];

export const emptySlot: Slot = { proposal: null, prepares: [], commits: [], stage: "begun" };

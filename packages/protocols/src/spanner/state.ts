/** The state of a replica, and the messages between replicas and clients — Corbett et al., "Spanner", OSDI 2012, §2 and §4. */
import { effects, type NodeId, type Step as StepOf, type TimeInterval } from "@lightcone/simulation";
import type {
  Message as PaxosMessage,
  Slot,
  State as PaxosState,
  Timer as PaxosTimer,
} from "../multi-paxos/index.ts";
import type { Candidate, Lease } from "./leases.ts";
import type { Holding } from "./locks.ts";
import type { Store } from "./store.ts";

export type Key = string;
export type Value = unknown;
export type Values = Readonly<Record<Key, Value>>;
/** The number of a Paxos group, starting at 0. */
export type Group = number;

/**
 * An attempt to run a client's transaction. `age` is a timestamp: of two conflicting transactions the older wounds the younger,
 * and a new attempt keeps the age.
 */
export type Transaction = { readonly id: string; readonly client: NodeId; readonly age: number };

/** Asks a leader to lock keys and return their values. */
export type Read = {
  readonly type: "Read";
  readonly transaction: Transaction;
  readonly keys: readonly Key[];
};
/** A group's part of a transaction. The client sends one to each group and chooses the coordinator. */
export type Commit = {
  readonly type: "Commit";
  readonly transaction: Transaction;
  readonly reads: readonly Key[];
  /** The timestamp that came with the values it read; null if it read nothing in this group. */
  readonly readMs: number | null;
  readonly writes: Values;
  readonly coordinator: Group;
  readonly coordinatorAt: NodeId;
  /** The groups that must prepare: all except the coordinator's. */
  readonly participants: readonly Group[];
};
/** Asks any replica for the values at a time, without locks. */
export type ReadAt = {
  readonly type: "ReadAt";
  readonly id: string;
  readonly client: NodeId;
  readonly atMs: number;
  readonly keys: readonly Key[];
};

export type ToClient =
  /** The values at that time. */
  | { readonly type: "Values"; readonly id: string; readonly atMs: number; readonly values: Values }
  /** An older transaction took this one's locks. */
  | { readonly type: "Wounded"; readonly id: string }
  | { readonly type: "Committed"; readonly id: string; readonly atMs: number }
  | { readonly type: "Aborted"; readonly id: string };

export type Message =
  | Read
  | Commit
  | ReadAt
  | ToClient
  /** A client gave up this attempt. */
  | { readonly type: "Release"; readonly id: string }
  // Two-phase commit between the leaders of groups. `atMs` is null for a "no" vote or an abort.
  | { readonly type: "Prepared"; readonly id: string; readonly by: NodeId; readonly atMs: number | null }
  | { readonly type: "Outcome"; readonly id: string; readonly atMs: number | null }
  /** Asks the coordinator for the outcome. If it has not decided yet, it aborts. */
  | { readonly type: "Inquire"; readonly id: string }
  // Leases and safe times: after slot `chosen` no write gets a timestamp up to `safeMs`.
  | {
      readonly type: "LeaseRequest";
      readonly by: Candidate;
      readonly ballot: number;
      readonly askedMs: number;
      readonly chosen: Slot;
      readonly safeMs: number;
    }
  | { readonly type: "LeaseVote"; readonly by: Candidate; readonly askedMs: number }
  | PaxosMessage;

export type Timer =
  | PaxosTimer
  /** A commit wait may be over, or a read may be safe. If the key is a slot, the log is on disk up to this slot. */
  | "wait";

export type State = {
  readonly now: TimeInterval; //                 TT.now() in this step
  readonly paxos: PaxosState; //                 the group's log
  readonly lease: Lease;
  readonly lives: number; //                     how often the replica has started
  readonly saved: Slot; //                       in a group of one: the log is on disk up to this slot
  readonly store: Store; //                      the result of the applied log
  readonly safeMs: number; //                    no later write gets a timestamp up to this one
  readonly reads: readonly ReadAt[]; //                 reads that wait until their time is safe
  // Only for a leader, lost when it stops leading.
  readonly lastMs: number; //                    s_max: all later timestamps are higher
  readonly since: Slot; //                       earlier leaders' records are in the slots up to this one
  readonly holding: Readonly<Record<string, Holding>>; // transactions with locks, by id
  readonly waiting: readonly (Read | Commit)[]; //        requests that wait for locks
  readonly prepared: Readonly<Record<string, Prepares>>; // the participants' votes, by transaction
};

export const withNow = (state: State, now: TimeInterval): State => ({ ...state, now });
export const withPaxos = (state: State, paxos: PaxosState): State => ({ ...state, paxos });
export const withLease = (state: State, lease: Lease): State => ({ ...state, lease });

export type Prepares = Readonly<Record<Group, Of<"Prepared">>>;

export type Options = {
  /** The number of Paxos groups. The nodes are divided among them in order. */
  readonly groups: number;
  /** The group that has a key. */
  readonly groupOf: (key: Key, groups: number) => Group;
  readonly leaseMs: number;
  readonly patienceMs: readonly [number, number];
  readonly heartbeatMs: number;
  /** After this time a leader assumes that a client has given up, and a participant asks its coordinator for the outcome. */
  readonly transactionMs: number;
};

/** The default options. The lease of 10 s is the paper's. */
export const standard: Options = {
  groups: 2,
  groupOf: (key, groups) => key.charCodeAt(0) % groups,
  leaseMs: 10_000,
  patienceMs: [500, 1_000],
  heartbeatMs: 100,
  transactionMs: 1_000,
};

export type Step = StepOf<State, Message, Timer>;
export type Of<Type extends Message["type"]> = Extract<Message, { type: Type }>;
export const { send, broadcast, setTimer, cancelTimer, sync } = effects<Message, Timer>();

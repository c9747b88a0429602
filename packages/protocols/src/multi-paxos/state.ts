/** The state of a node in its three roles, and the messages (Lamport, "Paxos made simple", 2001, §3). */
import { type Effect, effects, type NodeId, type Step as StepOf } from "@lightcone/simulation";
import type { Ballot } from "../paxos/index.ts";
import type { Machine } from "../raft/index.ts";
import type { Configuration } from "./configuration.ts";

/** The position of a command in the common order, starting at 1. Paxos chooses one command for each slot. */
export type Slot = number;

export type Command =
  /** A no-op, which fills a gap. */
  | { readonly type: "Noop" }
  | { readonly type: "Operation"; readonly id: string; readonly operation: unknown };

export type Proposal = { readonly ballot: Ballot; readonly command: Command };
export type Accepted = Readonly<Record<Slot, Proposal>>;

/** The result of all commands up to a slot. A snapshot is an older version of it. */
export type Replica = {
  readonly slot: Slot; //                                  the last slot whose command was performed
  readonly machine: unknown;
  readonly results: Readonly<Record<string, unknown>>; //  the result of each performed request
  readonly configurations: readonly Configuration[]; //    those that apply to later slots, in order
};

/** The chosen commands from slot `first` on. If older ones are forgotten, a snapshot replaces them. */
export type Known = {
  readonly snapshot?: Replica;
  readonly first: Slot;
  readonly commands: readonly Command[];
};

export type Message =
  /** Phase 1, once for all slots from `first` on. */
  | { readonly type: "Prepare"; readonly ballot: Ballot; readonly first: Slot }
  | {
      readonly type: "Promise";
      readonly ballot: Ballot;
      readonly accepted: Accepted;
      /** The result of the slots that the acceptor has forgotten, if any of them are asked for. */
      readonly snapshot?: Replica;
    }
  /** Phase 2, for one slot. The leader knows the chosen commands of all slots up to `chosen`. */
  | {
      readonly type: "Accept";
      readonly ballot: Ballot;
      readonly slot: Slot;
      readonly command: Command;
      readonly chosen: Slot;
    }
  | { readonly type: "Accepted"; readonly ballot: Ballot; readonly slot: Slot }
  /** The leader is alive. */
  | { readonly type: "Heartbeat"; readonly ballot: Ballot; readonly chosen: Slot }
  /** The receiver no longer leads, because a higher ballot was promised. */
  | { readonly type: "Preempted"; readonly ballot: Ballot }
  /** Asks for the chosen commands from this slot on. */
  | { readonly type: "Missing"; readonly first: Slot }
  | ({ readonly type: "Chosen" } & Known)
  /** A client's request, forwarded to the leader. */
  | { readonly type: "Forward"; readonly id: string; readonly operation: unknown };

export type Timer =
  /** No leader was heard for this time. */
  | "patience"
  /** The leader must send heartbeats again. */
  | "heartbeat";

/** An acceptor's promise, as the candidate stores it. */
export type Promised = { readonly from: NodeId; readonly accepted: Accepted };

/** The node's role in the ballot that it has promised. It follows if the ballot belongs to another node. */
export type Role =
  | { readonly is: "follower" }
  | { readonly is: "candidate"; readonly promises: readonly Promised[] } //            sorted by acceptor
  | {
      readonly is: "leader";
      /** The acceptors of each open slot, sorted, until they are a quorum. */
      readonly open: Readonly<Record<Slot, readonly NodeId[] | "chosen">>;
      /** Commands that wait for a free slot. */
      readonly waiting: readonly Command[];
    };

type Leading = Extract<Role, { is: "leader" }>;

export const leading = (open: Leading["open"], waiting: Leading["waiting"]): Leading => ({
  is: "leader",
  open,
  waiting,
});

export type State = {
  // The acceptor, on disk.
  readonly promised: Ballot; //               accepts no lower ballot, in any slot
  readonly accepted: Accepted; //             the last proposal of each slot after the snapshot
  readonly snapshot: Replica;
  // The leader.
  readonly role: Role;
  // The replica.
  readonly replica: Replica;
  readonly chosen: readonly Command[]; //     the commands performed since the snapshot
};

export type Durable = Pick<State, "promised" | "accepted" | "snapshot">;

export type Options = {
  readonly machine: Machine;
  /** The initial members; null means all nodes. */
  readonly members: readonly NodeId[] | null;
  /** The maximum number of open slots: Lamport's α. */
  readonly window: number;
  /** The number of commands after which a snapshot replaces them; null means never. */
  readonly compactAfter: number | null;
  /** A node tries to lead if it hears of no leader for a random time in this range. */
  readonly patienceMs: readonly [number, number];
  readonly heartbeatMs: number;
};

/** The rules behind the protocol's safety. Each mutant breaks one. */
export type Rules = {
  readonly mayPromise: (ballot: Ballot, promised: Ballot) => boolean;
  readonly mayAccept: (ballot: Ballot, promised: Ballot) => boolean;
  /** The commands that a new leader proposes from slot `first` on, before any new ones. */
  readonly toFinish: (promises: readonly Promised[], first: Slot) => readonly Command[];
  /** Every quorum to prepare must intersect every quorum to accept. */
  readonly isQuorum: {
    readonly toPrepare: (nodes: readonly NodeId[], cluster: readonly NodeId[]) => boolean;
    readonly toAccept: (nodes: readonly NodeId[], cluster: readonly NodeId[]) => boolean;
  };
  /**
   * Whether a command accepted in ballot `accepted` must be the one that the leader of ballot `leaders` knows to be
   * chosen.
   */
  readonly isWhatWasChosen: (accepted: Ballot, leaders: Ballot) => boolean;
  readonly isDone: (results: Replica["results"], id: string) => boolean;
  /** The first slot to which a configuration applies that was chosen in `slot`. */
  readonly rulesFrom: (slot: Slot, window: number) => Slot;
  readonly snapshot: (replica: Replica) => Replica;
  readonly keeps: (state: State) => Durable;
  readonly waitsForDisk: boolean;
};

export type MultiPaxos = {
  readonly options: Options;
  readonly rules: Rules;
  /** Delays these effects until the new state is on disk. */
  onceOnDisk(effects: readonly Effect<Message, Timer>[]): readonly Effect<Message, Timer>[];
};

export type Step = StepOf<State, Message, Timer>;
export type Of<Type extends Message["type"]> = Extract<Message, { type: Type }>;
export const { send, broadcast, setTimer, cancelTimer, sync, reply, refuse } = effects<Message, Timer>();

export const firstReplica = ({ initial }: Machine, members: readonly NodeId[]): Replica => ({
  slot: 0,
  machine: initial,
  results: {},
  configurations: [{ from: 1, members }],
});

/** The state after a restart: only the data on disk. */
export const recovered = (durable: Durable): State => ({
  ...durable,
  role: { is: "follower" },
  replica: durable.snapshot,
  chosen: [],
});

/** What a protocol declares about itself, so that random trials can be drawn for it. */
import type { NodeId, Protocol, Run, SystemModel, Workload } from "@lightcone/simulation";
import type { Tagged } from "@lightcone/simulation/parts";
import type { Draws } from "./draws.ts";

/** The difficulties of a trial. A protocol faces all of them, except those that its declaration excludes. */
export type Hardship =
  | "late messages" //            the bounds on time hold only after some time (GST)
  | "no bound on time" //         they never hold, so only safety is checked
  | "crashes"
  | "restarts" //                 a crashed node restarts with the data on its disk
  | "lost messages"
  | "repeated messages"
  | "reordered messages"
  | "partitions"
  | "one-way partitions"
  | "slow disks"
  | "clocks that drift" //        each with its own rate and offset
  | "clocks that jump";

/** The cluster and the system model of one trial. */
export type Setting = {
  readonly nodes: readonly NodeId[];
  readonly model: SystemModel;
  /**
   * The longest time for a message, the write to disk that its answer waits for, and the answer, once the network is
   * stable.
   */
  readonly roundTripMs: number;
  /** Faults and late messages end at this time. */
  readonly calmAtMs: number;
};

export type Declaration<Options, State, Message extends Tagged, Timer extends string> = {
  readonly name: string;
  /** The cluster sizes to try. */
  readonly sizes: readonly number[];
  /** The nodes' names, if the protocol depends on them. */
  readonly names?: readonly NodeId[];
  /** The fault limit: how many nodes may be down at once in a cluster of this size. Default: a minority. */
  readonly mayBeDown?: (nodes: number) => number;
  /** Nodes that never crash because the protocol relies on them; `source` says where it is stated. */
  readonly spares?: { readonly nodes: readonly NodeId[]; readonly source: string };
  /**
   * The hardships that the protocol need not survive, each with its source: a section of the paper or of the
   * documentation.
   */
  readonly excludes: Readonly<Partial<Record<Hardship, string>>>;
  /**
   * The protocol's own assumptions, in place of the drawn ones: latencies, TrueTime, disks with torn writes, a
   * topology.
   */
  readonly model?: (draws: Draws, setting: Setting) => Partial<SystemModel>;
  readonly options: (draws: Draws, setting: Setting) => Options;
  readonly protocol: (options: Options) => Protocol<State, Message, Timer>;
  /**
   * Byzantine nodes, each with the protocol that it runs instead; at most `mayBeDown` of them. In a trial with liars,
   * no other node fails. With `signatures`, a liar cannot forge another node's signature.
   */
  readonly liars?: {
    readonly signatures: boolean;
    readonly draw: (draws: Draws, setting: Setting, options: Options) => Readonly<Record<NodeId, unknown>>;
  };
  /** Crashes in the middle of a step hit one of a node's first `steps` steps. Default: one of steps 2 to 200. */
  readonly steps?: number;
  /** The requests of clients and administrators; default: none. Clients must repeat a request until it is answered. */
  readonly asks?: (draws: Draws, setting: Setting, options: Options) => Workload;
  /** The error in what the clients saw, as a sentence without numbers, or null. */
  readonly wrong?: (run: Run<State>) => string | null;
  /** Whether `wrong` reads the run's trace. The trial then records one, and need not be replayed. */
  readonly readsTrace?: boolean;
  /**
   * The deadline for an answer, counted from the last fault or from the request, if that is later. Without clients and
   * `reaches`, a run lasts for a tenth of this time after the last fault.
   */
  readonly answersWithinMs: (setting: Setting, options: Options) => number;
  /** Names of `sometimes` properties that every run must have reached by that deadline. */
  readonly reaches?: readonly string[];
};

import type { AnySpecification, Limit } from "@lightcone/histories";
import type {
  Fault,
  HarshKind,
  HistoryEvent,
  NodeId,
  Run,
  SimulateOptions,
  SystemModel,
  Workload,
} from "@lightcone/simulation";
import type { Failure } from "../finding.ts";
import type { SeedChoice } from "../seed-choice.ts";
import type { Invariant } from "./invariants.ts";
import type { Target } from "./stall-schedule.ts";

/** How a service is run and judged. A scenario can replace each field, and adds its invariants and advice to the common ones. */
export type ServiceSetting<State> = {
  /** The history must be linearizable for this object. Null if other checks judge the history. */
  readonly specification?: AnySpecification | null;
  /** When the check of a history gives up, as in `checkLinearizability`. The test is then untested. */
  readonly limit?: Limit;
  /** Default 3. */
  readonly nodes?: SimulateOptions["nodes"] | ((seed: number) => SimulateOptions["nodes"]);
  /** The operations of three clients that retry every 200 ms and follow redirects. Most specifications have a default. */
  readonly mix?: Workload["mix"];
  /** Other clients, or null for none. */
  readonly workload?: Workload | null;
  /** Default: messages take 1 to 10 ms, a write to disk takes up to 1 ms, and all harsh faults are allowed. */
  readonly model?: SystemModel;
  /** The nodes that harsh faults may crash or pause. Default: all. */
  readonly targets?: readonly NodeId[];
  /**
   * Each seed restarts one of the `targets` just after one kind of message that it sends, or that changes its disk. The
   * crash loses everything that is not synced. Successive seeds take all kinds in turn, and a scenario has 40 by
   * default.
   *
   * A sender crashes at a time when it has unsynced changes, if there is one. A receiver first handles the message, a
   * duplicate and the next 50 ms of messages at once, as far as the model allows, and crashes before a write ends.
   */
  readonly crashAfterMessages?: boolean;
  /** The names of nodes, messages and timers that belong to the test. Clues about missing progress leave them out. */
  readonly supplied?: readonly string[];
  /** When the faults end. Default: 3,000 with harsh faults, otherwise the end of the last fault. One that waits for an event counts as at 3,000 or later. */
  readonly calmAtMs?: number;
  /**
   * After the faults, no client may wait this long for a success of any kind of operation that it invokes. Default
   * 2,000. Async services also get twice a stall, and the longer of 330,000 (or a higher `longestStallMs`) and three times their
   * longest timeout or lifetime. If the default delays of `asynchronous()` may be the cause, the run is repeated with the same
   * events up to the end of the faults, and with later delays of at most a twentieth of this time.
   */
  readonly recoverMs?: number;
  /**
   * Default: `calmAtMs` plus one and a half times `recoverMs`, and at least `recoverMs` after the last request of a script.
   * A client that still waits then makes the run longer. Without this option, so does an `eventually` property, by up to an hour.
   */
  readonly untilMs?: number;
  /** False if clients may wait forever, for example because a majority stays down. No `eventually` property is judged then. */
  readonly progress?: boolean;
  /**
   * The kinds of operation that may be refused, such as `["write"]` on the minority side of a partition. The kind of
   * `{ method: "PUT", path: "/users/7" }` is "PUT /users", and a route includes those below it. Such an operation still
   * needs an answer, but no client repeats it after a refusal. To demand a refusal, look for a `fail` event in `wrongHistory`.
   */
  readonly mayRefuse?: readonly string[];
  /** Situations that some run must reach, by their sentences. Otherwise the scenario is untested. The runs have a trace. */
  readonly sometimes?: Readonly<Record<string, (run: Run<State>) => boolean>>;
  /**
   * False keeps the faults and the clients of a failing run, and only ends it at the failure. Shrinking keeps the
   * reason and the nodes. For missing progress it also keeps the clients, the duration, the scenario's own faults and
   * the restart after each crash, because a correct service would fail without them.
   */
  readonly shrink?: boolean;
  /** Each name is a sentence that should always be true. */
  readonly invariants?: Readonly<Record<string, Invariant<State>>>;
  /** Options that differ by seed. `preview` runs the seed with some changes, so that faults can react to what happens. Its `until` ends the clients' waits too. */
  readonly vary?: (seed: number, preview: (changes?: Variation) => Run<State>) => Variation;
  /** Says what must never be in a history, whatever the faults. It is asked before the specification. */
  readonly wrongHistory?: (history: readonly HistoryEvent[]) => string | Failure | null;
  /** Says what else is wrong with a whole run. It may rely on the scenario's faults, so such a run is not shrunk. */
  readonly wrong?: (run: Run<State>) => string | Failure | null;
  /**
   * What to look for, by the reason of a failure: "not linearizable", "no progress", the name of an invariant, or a reason
   * from `wrong`. A failure that has advice of its own keeps it.
   */
  readonly advice?: Readonly<Record<string, string>>;
};

/** The options of one seed. Its faults are added to the scenario's. */
export type Variation = Partial<SimulateOptions> & { readonly calmAtMs?: number };

/**
 * A named situation that a service must handle. It is untested if one of these happened in none of its runs:
 *
 * - Each of its `faults` struck, and each kind of fault in its `harsh` and from its `vary`.
 * - Each kind of operation succeeded, unless it failed only while the scenario's own faults were in effect.
 * - An operation succeeded after the faults, and so did each kind that failed then.
 * - An operation ended after the first fault, if only the history is judged.
 * - Each of its `sometimes` held.
 * - A property was decided.
 *
 * It is also untested if one run leaves a wait, an `eventually` property or its history undecided.
 */
export type Scenario<State> = ServiceSetting<State> & {
  /** Default: the scenario's key. */
  readonly sentence?: string;
  readonly faults?: readonly Fault[];
  /** The number of seeds. Default 1, or 2 for services with `crashes: "both"`. */
  readonly seeds?: number;
  /** Harsh faults in addition to `faults`. Default: none. */
  readonly harsh?: readonly HarshKind[];
};

/** The options of `testService`. */
export type ServiceOptions<State> = ServiceSetting<State> &
  SeedChoice & {
    /** They run first, in order. */
    readonly scenarios?: Readonly<Record<string, Scenario<State>>>;
    /** The number of seeds with harsh faults. Default 100. */
    readonly seeds?: number;
    /**
     * For async services, further seeds, which are negative, stall a node or a message beyond the timeouts and lifetimes of the code, for at
     * most this long. Default 330,000, but 0 with `untilMs`, and in `serviceChecks` unless the modules are loaded.
     *
     * Each kind of message stalls in each way three times: twice for longer than any two of the code's times, with and
     * without retries in between, and once for just longer than one of them, or for as long as it may. That takes at least
     * 60 seeds, and about 10 for each kind of message, in proportion to `seeds`. The clients rest for most of a stall and
     * work again shortly before it ends, so their retries can be minutes late.
     *
     * The code's times include constant expressions such as `5 * MINUTE`. For loaded modules, a pass and a verdict of no
     * progress list them. The test cannot read the numbers of a cell, and assumes 10,
     * 30 and 60 seconds there.
     *
     * `targets` applies to stalls too, and `harsh` keeps them with "stragglers", "pauses" and "crashes". A seed whose
     * `vary` adds faults has no stall.
     */
    readonly longestStallMs?: number;
    /** The kinds of faults for these seeds. Default: all that the model allows, but no "duplicates" for loaded modules. */
    readonly harsh?: readonly HarshKind[];
  };

/** A scenario together with the common setting. Without `harsh`, it has all kinds of harsh faults. */
export type FullScenario = Scenario<unknown> & {
  readonly id: string;
  readonly sentence: string;
  readonly seeds: number;
  /** Whether the services come from `loadService`. */
  readonly isLoaded?: boolean;
  /** Whether a node of async services takes operations. Without it, clients ask all nodes. */
  readonly isEntry?: (node: NodeId) => boolean;
  /** The refusals that async services give without any fault. Without it, clients repeat no unfinished operation. */
  readonly listUsualRefusals?: () => ReadonlySet<string>;
  /** The times that async services may use besides their timers. Without it, nothing follows the times of the code. */
  readonly writtenTimesMs?: readonly number[];
  /** These times and the timers, in ascending order, up to the longest stall. */
  readonly listTimes?: () => readonly number[];
  /** Those beyond it. */
  readonly listLongerTimes?: () => readonly number[];
  /** What the stalls aim at. */
  readonly listStallTargets?: () => readonly Target[];
  readonly longestStallMs?: number;
  readonly hasStalls?: boolean;
};

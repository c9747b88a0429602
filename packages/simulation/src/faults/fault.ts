/* eslint-disable prefer-rest-params -- a parameter would become part of the public signature */
import type { NodeView } from "../protocol/property-types.ts";
import type { NodeId } from "../protocol/protocol.ts";
import { isRecord } from "../values/is-record.ts";
import { Mistake } from "../values/mistake.ts";
import { checkedOptions, refuseExtraOptions } from "../values/options.ts";
import { requireRanges, share } from "../values/ranges.ts";

/** A function of the cluster's state, for conditions and selectors of faults. */
export type ClusterQuery<Answer> = (nodes: readonly NodeView<never>[]) => Answer;

/** When a fault strikes: at a time, after a number of events, or after the first event that makes a condition true. */
export type When =
  | { readonly atMs: number }
  | { readonly afterEvents: number }
  | { readonly when: ClusterQuery<boolean> };

/**
 * The node that a fault strikes, or a function that selects it at that moment ("the leader"). With null, nothing
 * happens.
 */
export type Target = NodeId | ClusterQuery<NodeId | null>;

/** The messages that a partition blocks: between groups, in one direction, or to and from one node. */
export type Cut =
  | { readonly groups: readonly (readonly NodeId[])[] }
  | { readonly from: readonly NodeId[]; readonly to: readonly NodeId[] }
  | { readonly isolate: Target };

/** A fault on one message: the `nth` (from 1) that `from` sends to `to`. */
export type MessageFault = { readonly from: NodeId; readonly to: NodeId; readonly nth: number } &
  /** `withCrash` says that the sender's next crash is the cause. It changes only how the loss is told. */
  (
    | { readonly kind: "drop"; readonly withCrash?: true }
    | { readonly kind: "duplicate"; readonly againAfterMs: number }
    | { readonly kind: "delay"; readonly forMs: number }
    | { readonly kind: "corrupt" }
  );

/** A fault on a node or the network that begins at some moment. With `forMs: null` it lasts until it is healed. */
export type WorldFault =
  /** `disk` says which of the possible snapshots remains on disk. With "any", it is drawn at random. */
  | {
      readonly kind: "crash";
      readonly node: Target;
      readonly on: When;
      readonly disk: "any" | "synced" | "latest";
    }
  | { readonly kind: "restart"; readonly node: Target; readonly on: When }
  | { readonly kind: "pause"; readonly node: Target; readonly on: When; readonly forMs: number }
  | {
      readonly kind: "omit";
      readonly node: Target;
      readonly on: When;
      readonly of: "sends" | "receives" | "both";
      readonly probability: number;
      readonly forMs: number | null;
    }
  | {
      readonly kind: "skew";
      readonly node: Target;
      readonly on: When;
      readonly byMs: number;
      readonly outsideModel: boolean;
    }
  | {
      readonly kind: "corruptDisk";
      readonly node: Target;
      readonly on: When;
      readonly field: string;
      readonly outsideModel: boolean;
    }
  | {
      readonly kind: "lieAboutSync";
      readonly node: Target;
      readonly on: When;
      readonly forMs: number | null;
      readonly outsideModel: boolean;
    }
  | { readonly kind: "partition"; readonly cut: Cut; readonly on: When; readonly forMs: number | null }
  | { readonly kind: "heal"; readonly on: When; readonly between?: readonly [NodeId, NodeId] };

/** A node crashes within its step number `inStep` (from 1): only the first `keeping` effects of that step take place. */
export type CutShort = {
  readonly kind: "cutShort";
  readonly node: NodeId;
  readonly inStep: number;
  readonly keeping: number;
};

/** A fault, as data. The model decides which faults are legal. */
export type Fault = WorldFault | CutShort | MessageFault;

/** The kinds of faults that can strike. A crash within a step is a crash. */
export type FaultKind = Exclude<Fault["kind"], "cutShort">;

export const kindOfFault = ({ kind }: Fault): FaultKind => (kind === "cutShort" ? "crash" : kind);

/**
 * A fault that struck, with the time in microseconds. `fault` is one of the run's `faults`, or null for the first message
 * that the model's links lost, duplicated, held back or corrupted by chance.
 */
export type StruckFault = { readonly kind: FaultKind; readonly fault: Fault | null; readonly at: number };

type Lasting = { readonly forMs?: number };
type Outside = { readonly outsideModel?: boolean };

/** `checkFaults` checks times, durations and names, because a fault may also be written as plain data. */
const timed = { atMs: "any", afterEvents: "any", when: "any" } as const;
const lasting = { ...timed, forMs: "any" } as const;
const oneObject = "put all options into one object";
const rules = {
  crash: { ...timed, disk: ["any", "synced", "latest"] },
  cutShort: { inStep: "any", keeping: "any" },
  cut: ["groups", "from", "to", "isolate"],
  omit: { ...lasting, of: ["sends", "receives", "both"], probability: "number" },
  skew: { ...timed, byMs: "number", outsideModel: "flag" },
  corruptDisk: { ...timed, field: "text", outsideModel: "flag" },
  lieAboutSync: { ...lasting, outsideModel: "flag" },
  heal: { ...timed, between: "any" },
} as const;

/**
 * Crashes a node at a given moment, before its other events at that time; or within one of its steps, after some of the
 * step's effects. `disk` chooses the snapshot that is left. `inStep` is the number of the node's step, and `keeping` is the
 * number of its effects that still happen.
 *
 * @example
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) });
 * const _faults = [crash("B", { atMs: 150 })];
 * simulate(ping(), { nodes: 2, model: _model, faults: _faults, until: { timeMs: 400 } });
 */
export function crash(node: Target, on: When & { readonly disk?: "any" | "synced" | "latest" }): Fault;
export function crash(node: NodeId, on: { readonly inStep: number; readonly keeping: number }): Fault;
export function crash(
  node: Target,
  on: (When & { readonly disk?: "any" | "synced" | "latest" }) | { inStep: number; keeping: number },
): Fault {
  refuseExtraOptions("crash", arguments[2], oneObject);
  if (isRecord(on) && "forMs" in on)
    throw new Mistake('crash has no "forMs": add restart(node, { atMs }) to bring the node back.');
  if (isRecord(on) && "inStep" in on)
    return { kind: "cutShort", node: node as NodeId, ...checkedOptions("crash", on, rules.cutShort) };
  const { disk = "any", ...when } = checkedOptions("crash", on, rules.crash);
  return { kind: "crash", node, on: when, disk };
}

/**
 * Restarts a node that is down, from what its disk kept.
 *
 * @example
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashRecovery({ f: 1 }) });
 * const _faults = [crash("B", { atMs: 150 }), restart("B", { atMs: 350 })];
 * simulate(ping(), { nodes: 2, model: _model, faults: _faults, until: { timeMs: 500 } });
 */
export const restart = (node: Target, on: When): Fault => ({
  kind: "restart",
  node,
  on: checkedOptions("restart", on, timed),
});

/**
 * The node does nothing for this long, as during garbage collection. Its messages wait.
 *
 * @example
 * const _model = systemModel({ timing: asynchronous() });
 * const _faults = [pause("B", { atMs: 150, forMs: 200 })];
 * simulate(ping(), { nodes: 2, model: _model, faults: _faults, until: { timeMs: 400 } });
 */
export function pause(node: Target, options: When & { readonly forMs: number }): Fault {
  const { forMs, ...on } = checkedOptions("pause", options, lasting, ["forMs"]);
  return { kind: "pause", node, on, forMs };
}

/**
 * The node fails to send or to receive messages, or both. Each message is affected with the given probability (1 by
 * default).
 *
 * @example
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), failures: omission({ f: 1 }) });
 * const _faults = [omit("B", { of: "sends", atMs: 150, forMs: 200 })];
 * simulate(ping(), { nodes: 2, model: _model, faults: _faults, until: { timeMs: 500 } });
 */
export function omit(
  node: Target,
  options: When & Lasting & { readonly of?: "sends" | "receives" | "both"; readonly probability?: number },
): Fault {
  refuseExtraOptions("omit", arguments[2], oneObject);
  const { of = "both", probability = 1, forMs, ...on } = checkedOptions("omit", options, rules.omit);
  requireRanges("omit", { probability: [probability, share] });
  return { kind: "omit", node, on, of, probability, forMs: forMs ?? null };
}

/**
 * The node's clock jumps. A jump beyond the model's bound must say `outsideModel: true`; the run then shows why the
 * bound matters.
 *
 * @example
 * const _model = systemModel({ timing: asynchronous(), clocks: stepping({ errorMs: 50, everyMs: 1_000 }) });
 * const _faults = [skew("B", { atMs: 150, byMs: 40 })];
 * simulate(ping(), { nodes: 2, model: _model, faults: _faults, until: { timeMs: 400 } });
 */
export function skew(node: Target, options: When & Outside & { readonly byMs: number }): Fault {
  const { byMs, outsideModel = false, ...on } = checkedOptions("skew", options, rules.skew, ["byMs"]);
  return { kind: "skew", node, on, byMs, outsideModel };
}

/**
 * Damages a field on the node's disk: it reads null. If the storage does not list it as `corruptible`, say
 * `outsideModel: true`.
 */
export function corruptDisk(node: Target, options: When & Outside & { readonly field: string }): Fault {
  const {
    field,
    outsideModel = false,
    ...on
  } = checkedOptions("corruptDisk", options, rules.corruptDisk, ["field"]);
  return { kind: "corruptDisk", node, on, field, outsideModel };
}

/**
 * The node's disk confirms every sync during this time, but keeps the data in a cache. A crash can lose all of it, back
 * to the last honest sync. The next honest sync makes it durable. No model allows this, so say `outsideModel: true`.
 */
export function lieAboutSync(node: Target, options: When & Lasting & Outside): Fault {
  refuseExtraOptions("lieAboutSync", arguments[2], oneObject);
  const { forMs, outsideModel = false, ...on } = checkedOptions("lieAboutSync", options, rules.lieAboutSync);
  return { kind: "lieAboutSync", node, on, forMs: forMs ?? null, outsideModel };
}

/**
 * Messages across the cut are lost or, if links cannot lose messages, wait until it is healed.
 *
 * @example
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), links: lossy({ probability: 0 }) });
 * const _faults = [partition({ groups: [["A", "B"], ["C"]] }, { atMs: 150, forMs: 200 })];
 * simulate(ping(), { nodes: 3, model: _model, faults: _faults, until: { timeMs: 500 } });
 */
export function partition(cut: Cut, on: When & Lasting): Fault {
  refuseExtraOptions("partition", arguments[2], oneObject);
  if (isRecord(cut)) checkedOptions("The cut of partition", cut, rules.cut);
  return partitionBy("partition", cut, on);
}

function partitionBy(caller: string, cut: Cut, options: When & Lasting): Fault {
  const { forMs, ...on } = checkedOptions(caller, options, lasting);
  return { kind: "partition", cut, on, forMs: forMs ?? null };
}

/**
 * Separates a node from all others.
 *
 * @example
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), links: lossy({ probability: 0 }) });
 * const _faults = [isolate("C", { atMs: 150, forMs: 200 })];
 * simulate(ping(), { nodes: 3, model: _model, faults: _faults, until: { timeMs: 500 } });
 */
export function isolate(node: Target, on: When & Lasting): Fault {
  refuseExtraOptions("isolate", arguments[2], oneObject);
  return partitionBy("isolate", { isolate: node }, on);
}

/**
 * Blocks one link. Its messages wait or are lost.
 *
 * @example
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), links: lossy({ probability: 0 }) });
 * const _faults = [clog("B", "A", { atMs: 150, forMs: 200 })];
 * simulate(ping(), { nodes: 2, model: _model, faults: _faults, until: { timeMs: 500 } });
 */
export function clog(from: NodeId, to: NodeId, on: When & Lasting): Fault {
  refuseExtraOptions("clog", arguments[3], oneObject);
  return partitionBy("clog", { from: [from], to: [to] }, on);
}

/** Ends all partitions. With `between`, it repairs only the link between two nodes, in both directions. */
export function heal(options: When & { readonly between?: readonly [NodeId, NodeId] }): Fault {
  const { between, ...on } = checkedOptions("heal", options, rules.heal);
  return { kind: "heal", on, ...(between && { between }) };
}

/**
 * One message is lost.
 *
 * @example
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), links: lossy({ probability: 0 }) });
 * const _faults = [drop("A", "B", { nth: 2 })];
 * simulate(ping(), { nodes: 2, model: _model, faults: _faults, until: { timeMs: 400 } });
 */
export function drop(from: NodeId, to: NodeId, options: { nth: number }): Fault {
  refuseExtraOptions("drop", arguments[3], oneObject);
  const { nth } = checkedOptions("drop", options, { nth: "number" }, ["nth"]);
  return { kind: "drop", from, to, nth };
}

/**
 * One message takes exactly this long.
 *
 * @example
 * const _model = systemModel({ timing: asynchronous() });
 * const _faults = [delay("B", "A", { nth: 1, forMs: 150 })];
 * simulate(ping(), { nodes: 2, model: _model, faults: _faults, until: { timeMs: 400 } });
 */
export const delay = (from: NodeId, to: NodeId, options: { nth: number; forMs: number }): Fault => {
  const { nth, forMs } = checkedOptions("delay", options, { nth: "number", forMs: "number" }, [
    "nth",
    "forMs",
  ]);
  return { kind: "delay", from, to, nth, forMs };
};

/**
 * A second copy of one message arrives after the first.
 *
 * @example
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), links: links({ duplication: 0 }) });
 * const _faults = [duplicate("A", "B", { nth: 1, againAfterMs: 60 })];
 * simulate(ping(), { nodes: 2, model: _model, faults: _faults, until: { timeMs: 400 } });
 */
export function duplicate(from: NodeId, to: NodeId, options: { nth: number; againAfterMs?: number }): Fault {
  refuseExtraOptions("duplicate", arguments[3], oneObject);
  const { nth, againAfterMs = 1 } = checkedOptions(
    "duplicate",
    options,
    { nth: "number", againAfterMs: "number" },
    ["nth"],
  );
  return { kind: "duplicate", from, to, nth, againAfterMs };
}

/** One message is changed on its way. */
export function corrupt(from: NodeId, to: NodeId, options: { nth: number }): Fault {
  refuseExtraOptions("corrupt", arguments[3], oneObject);
  const { nth } = checkedOptions("corrupt", options, { nth: "number" }, ["nth"]);
  return { kind: "corrupt", from, to, nth };
}

export const isMessageFault = (fault: Fault): fault is MessageFault => "nth" in fault;
export const isWorldFault = (fault: Fault): fault is WorldFault => "on" in fault;

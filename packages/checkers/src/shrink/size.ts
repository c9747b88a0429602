import type { Fault, NodeId, Run, SystemModel, Workload } from "@lightcone/simulation";
import { scriptOf } from "@lightcone/simulation/parts";
import { extentOf } from "./reductions/fault-extent.ts";

/** How much there is to understand in a run. Two runs are compared by the first of these numbers that differs. */
export type Size = {
  /** The number of random parts in the model: latency, loss, clocks, ... */
  readonly chance: number;
  readonly nodes: number;
  readonly faults: number;
  /** The number of other protocol versions that nodes run. Each upgrade counts. */
  readonly versions: number;
  readonly clients: number;
  /** The number of operations that clients would invoke if the run continued. */
  readonly operations: number;
  /** The number of different operations that they choose from. */
  readonly kinds: number;
  /** The number of links that all faults cut, counted per fault. */
  readonly links: number;
  /** The total duration of all faults in milliseconds. */
  readonly faultMs: number;
  readonly events: number;
  /** The time limit of the run in milliseconds. */
  readonly untilMs: number;
  /** The sum of the times of all faults and scripted operations in milliseconds. */
  readonly timesMs: number;
  /** The sum of the letters' positions, so earlier letters are smaller. */
  readonly names: number;
  readonly seed: number;
};

const order = [
  ...["chance", "nodes", "faults", "versions", "clients", "operations", "kinds", "links", "faultMs"],
  ...["events", "untilMs", "timesMs", "names", "seed"],
] as readonly (keyof Size)[];

export function sizeOf({ options, metrics }: Run): Size {
  const { model, nodes, faults, versions, clients, workload, seed, untilMs } = options;
  const extents = faults.map((fault) => extentOf(fault, nodes, usualMs(model)));
  return {
    chance: chanceOf(model),
    nodes: nodes.length,
    faults: faults.length,
    versions: Object.values(versions).flat().length,
    clients: clients.length,
    operations: operationsOf(workload),
    kinds: workload?.mix.length ?? 0,
    links: sum(extents.map(({ links }) => links)),
    faultMs: sum(extents.map(({ lastsMs }) => lastsMs)),
    events: metrics.events,
    untilMs,
    timesMs: timesOf(faults, workload),
    names: sum(nodes.map(rank)),
    seed: Math.abs(seed),
  };
}

export function isSmaller(a: Size, b: Size): boolean {
  const key = order.find((each) => a[each] !== b[each]);
  return key !== undefined && a[key] < b[key];
}

/** The delay of a message if it is constant, otherwise null. */
export const usualMs = ({ links }: SystemModel): number | null =>
  links.latency?.kind === "constant" ? links.latency.ms : null;

function chanceOf({ timing, links, clocks, storage }: SystemModel): number {
  return [
    links.latency?.kind !== "constant",
    links.loss,
    links.duplication,
    links.corruption,
    links.stragglers,
    timing.kind === "partiallySynchronous" && timing.gstMs > 0,
    timing.kind !== "asynchronous" && timing.phiMs > 0,
    clocks.kind !== "none" && clocks.kind !== "perfect",
    storage.kind === "torn",
  ].filter(Boolean).length;
}

function operationsOf(workload: Workload | null): number {
  if (!workload) return 0;
  const script = scriptOf(workload);
  if (script) return script.lines.length;
  const { clients, operations } = workload;
  return operations * (typeof clients === "number" ? clients : clients.length);
}

function timesOf(faults: readonly Fault[], workload: Workload | null): number {
  const asked = workload ? (scriptOf(workload)?.lines ?? []) : [];
  const strikes = faults.flatMap((fault) => ("on" in fault && "atMs" in fault.on ? [fault.on.atMs] : []));
  return sum([...strikes, ...asked.map(({ atMs }) => atMs)]);
}

/** The position of a node's letter in the alphabet; 0 for any other name. */
const rank = (node: NodeId): number => (/^[A-Z]$/.test(node) ? node.charCodeAt(0) - 65 : 0);

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

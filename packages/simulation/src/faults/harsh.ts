/**
 * Faults that are frequent enough to reach rare states. Each seed uses only some kinds, because one kind can mask the bugs
 * that another reveals (Groce et al., "Swarm testing", ISSTA 2012).
 */
import { links } from "../model/links.ts";
import type { SystemModel } from "../model/system-model.ts";
import { nameNodes } from "../protocol/node-names.ts";
import type { NodeId } from "../protocol/protocol.ts";
import { Mistake, requireNumber } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";
import { refuse } from "../values/shape.ts";
import { crash, type Cut, type Fault, partition, pause, restart } from "./fault.ts";
import { type Draws, drawsOf, shuffled } from "./random-plan.ts";

/** A kind of fault for `harshFaults`. A partition changes every 150 to 550 ms. */
export type HarshKind =
  | "loss"
  | "duplicates"
  | "stragglers"
  | "partitions"
  | "crashes"
  | "restarts"
  | "powerCuts"
  | "pauses";

/** The options of `harshFaults`. */
export type HarshOptions = {
  readonly seed: number;
  readonly nodes: number | readonly NodeId[];
  readonly model: SystemModel;
  /** From this time on, all nodes are up and the network works. */
  readonly calmAtMs: number;
  /** Default: all kinds that the model allows. */
  readonly kinds?: readonly HarshKind[] | undefined;
  /** The nodes that may crash or pause. Default: all. */
  readonly targets?: readonly NodeId[] | undefined;
};

const rules = {
  seed: "number",
  nodes: "any",
  model: "object",
  calmAtMs: "any",
  kinds: "any",
  targets: "any",
} as const;

/**
 * Draws harsh faults that all end at `calmAtMs`: lost, duplicated and very late messages, changing partitions, crashes,
 * quick repeated restarts, power cuts and pauses. Each seed uses a subset. Returns options for `simulate`.
 *
 * @example
 * const _model = systemModel({ timing: asynchronous(), failures: crashRecovery({ f: 3 }) });
 * const _harsh = harshFaults({ seed: 2, nodes: 3, model: _model, calmAtMs: 800 });
 * simulate(ping(), { nodes: 3, ..._harsh, until: { timeMs: 1_000 } });
 */
export function harshFaults(options: HarshOptions): { model: SystemModel; faults: Fault[] } {
  checkedOptions("harshFaults", options, rules, ["seed", "model"]);
  const nodes = nameNodes(options.nodes, "harshFaults");
  const { seed, model, calmAtMs, targets = nodes } = options;
  requireNumber(calmAtMs, "calmAtMs", 0);
  if (typeof targets?.length !== "number") refuse(targets, "harshFaults({ targets })", "a list of nodes");
  const draws = drawsOf(seed, "harsh faults", calmAtMs);
  const kinds = shuffled(readKinds(options.kinds, model, targets.length), draws);
  const chosen = new Set(kinds.filter((_, place) => place === 0 || draws.share() < 0.55));
  const between = (least: number, most: number) => least + draws.below(most - least + 1);
  const scene: Scene = { nodes, targets, calmAtMs, draws, between };
  const network = links({
    ...model.links,
    ...(chosen.has("loss") && { loss: between(2, 20) / 100 }),
    ...(chosen.has("duplicates") && { duplication: between(5, 30) / 100 }),
    ...(chosen.has("stragglers") && { stragglers: { share: between(3, 30) / 100, betweenMs: [50, 600] } }),
    calmAtMs,
  });
  const outages = [
    ...(chosen.has("powerCuts") ? powerCuts(scene) : []),
    ...(chosen.has("crashes") ? crashes(scene) : []),
    ...(chosen.has("restarts") ? quickRestarts(scene) : []),
  ];
  const faults = [
    ...(chosen.has("partitions") && nodes.length > 1 ? partitions(scene) : []),
    ...(chosen.has("pauses") ? pauses(scene) : []),
    ...withinBound(outages, downAtOnce(model)).flatMap(({ node, fromMs, toMs }) => [
      crash(node, { atMs: fromMs, disk: draws.below(4) === 0 ? "any" : "synced" }),
      restart(node, { atMs: Math.min(toMs, calmAtMs) }),
    ]),
  ];
  return { model: { ...model, links: network }, faults };
}

const downAtOnce = ({ failures }: SystemModel): number =>
  failures.kind === "crashRecovery" ? failures.f : 0;

function readKinds(given: HarshOptions["kinds"], model: SystemModel, targets: number): readonly HarshKind[] {
  const isAsynchronous = model.timing.kind === "asynchronous";
  const isLossy = model.links.loss !== null;
  const mayCrash = targets > 0 && downAtOnce(model) > 0;
  const needs: Record<HarshKind, readonly [isMet: boolean, need: string]> = {
    loss: [isLossy, "links({ loss: 0 })"],
    duplicates: [model.links.duplication !== null, "links({ duplication: 0 })"],
    stragglers: [isAsynchronous, "asynchronous()"],
    partitions: [isLossy || isAsynchronous, "links({ loss: 0 })"],
    crashes: [mayCrash, "crashRecovery({ f: 1 }), and a target"],
    restarts: [mayCrash, "crashRecovery({ f: 1 }), and a target"],
    powerCuts: [mayCrash && downAtOnce(model) >= targets, `crashRecovery({ f: ${targets} }), and a target`],
    pauses: [targets > 0 && isAsynchronous, "asynchronous(), and a target"],
  };
  const all = Object.keys(needs) as HarshKind[];
  if (given === undefined) return all.filter((kind) => needs[kind][0]);
  if (!Array.isArray(given))
    throw new Mistake(`Give the harsh faults as a list, such as ["loss", "crashes"].`);
  for (const kind of given as readonly HarshKind[]) {
    if (!all.includes(kind))
      throw new Mistake(`There is no harsh fault "${kind}": choose from ${all.join(", ")}.`);
    if (!needs[kind][0]) throw new Mistake(`The harsh fault "${kind}" needs a model with ${needs[kind][1]}.`);
  }
  return given;
}

type Scene = {
  readonly nodes: readonly NodeId[];
  readonly targets: readonly NodeId[];
  readonly calmAtMs: number;
  readonly draws: Draws;
  readonly between: (least: number, most: number) => number;
};

type Outage = { readonly node: NodeId; readonly fromMs: number; readonly toMs: number };

/** Times before the calm, with random gaps. */
function moments({ calmAtMs, between }: Scene, leastMs: number, mostMs: number): number[] {
  const times: number[] = [];
  for (let atMs = between(1, mostMs); atMs < calmAtMs; atMs += between(leastMs, mostMs)) times.push(atMs);
  return times;
}

const someTarget = ({ targets, draws }: Scene): NodeId => targets[draws.below(targets.length)]!;

/** Each partition replaces the one before it. Clients reach all nodes, so they can talk to both sides. */
const partitions = (scene: Scene): Fault[] =>
  moments(scene, 150, 550).flatMap((atMs, i, times) => {
    const order = shuffled(scene.nodes, scene.draws);
    const size = scene.between(1, order.length - 1);
    const left = order.slice(0, size);
    const right = order.slice(size);
    const complete = { groups: [left, right] };
    const bridged = right.length > 1 ? { groups: [left, right.slice(1)] } : complete;
    const cuts: (Cut | null)[] = [complete, complete, complete, bridged, { from: left, to: right }, null];
    const cut = cuts[scene.draws.below(cuts.length)];
    return cut ? [partition(cut, { atMs, forMs: (times[i + 1] ?? scene.calmAtMs) - atMs })] : [];
  });

const pauses = (scene: Scene): Fault[] =>
  moments(scene, 400, 1_200).map((atMs) =>
    pause(someTarget(scene), { atMs, forMs: Math.min(scene.between(50, 600), scene.calmAtMs - atMs) }),
  );

const crashes = (scene: Scene): Outage[] =>
  moments(scene, 200, 900).map((fromMs) => ({
    node: someTarget(scene),
    fromMs,
    toMs: fromMs + scene.between(50, 700),
  }));

const quickRestarts = (scene: Scene): Outage[] =>
  moments(scene, 5, scene.between(80, 400)).map((fromMs) => ({
    node: someTarget(scene),
    fromMs,
    toMs: fromMs + scene.between(1, 2),
  }));

const powerCuts = (scene: Scene): Outage[] =>
  moments(scene, 600, 1_800).flatMap((fromMs) =>
    scene.targets.map((node) => ({ node, fromMs, toMs: fromMs + scene.between(1, 100) })),
  );

/** Leaves out the outages of a node that is already down, and those that would take down more than f nodes at once. */
function withinBound(outages: readonly Outage[], f: number): Outage[] {
  let open: Outage[] = [];
  return outages
    .toSorted((a, b) => a.fromMs - b.fromMs)
    .filter((outage) => {
      open = open.filter(({ toMs }) => toMs >= outage.fromMs);
      const fits = open.length < f && open.every(({ node }) => node !== outage.node);
      if (fits) open.push(outage);
      return fits;
    });
}

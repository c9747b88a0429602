import { draw, stream } from "../chance/random.ts";
import { corruptibleFields } from "../model/storage.ts";
import type { SystemModel } from "../model/system-model.ts";
import { delaysMessages } from "../model/timing.ts";
import type { NodeId } from "../protocol/protocol.ts";
import { checkedOptions } from "../values/options.ts";
import {
  corrupt,
  corruptDisk,
  crash,
  drop,
  duplicate,
  type Fault,
  heal,
  omit,
  partition,
  pause,
  restart,
  skew,
} from "./fault.ts";
import { nameNodes } from "../protocol/node-names.ts";
import { requireNumber } from "../values/mistake.ts";

/** The nodes and the model for which faults are drawn. The faults strike within the first `withinMs`. */
export type PlanOptions = {
  readonly seed: number;
  /** The number of nodes ("A", "B", "C", ...), or their names. */
  readonly nodes: number | readonly NodeId[];
  readonly model: SystemModel;
  /** The largest number of faults. Those that the model forbids are left out. */
  readonly count: number;
  readonly withinMs: number;
};

const rules = { seed: "number", nodes: "any", model: "object", count: "number" } as const;
const required = ["seed", "model", "count"];

export type Draws = { share(): number; below(count: number): number; time(): number };

export function drawsOf(seed: number, purpose: string, withinMs: number): Draws {
  const chance = stream(seed, purpose);
  let index = 0;
  const share = () => draw(chance, index++);
  return {
    share,
    below: (bound) => Math.floor(share() * bound),
    time: () => Math.floor(share() * withinMs * 1000) / 1000,
  };
}

/**
 * Draws random faults that are legal under the model. At most f nodes crash, omit messages or have damaged disks, and a
 * clock jumps at most once, within its error bound.
 *
 * @example
 * const risky = {
 *   nodes: ["A", "B", "C"],
 *   model: systemModel({ timing: asynchronous(), failures: crashRecovery({ f: 1 }) }),
 *   seed: 1,
 * };
 * const plan = randomFaults({ ...risky, count: 3, withinMs: 500 });
 * simulate(ping(), { ...risky, faults: plan, until: { timeMs: 600 } });
 */
export function randomFaults(options: PlanOptions): Fault[] {
  const { model, seed, count, withinMs } = checkedOptions(
    "randomFaults",
    options,
    { ...rules, withinMs: "number" },
    [...required, "withinMs"],
  );
  requireNumber(count, "randomFaults({ count })", 0);
  const nodes = nameNodes(options.nodes, "randomFaults");
  const draws = drawsOf(seed, "faults", withinMs);
  const f = model.failures.kind === "none" ? 0 : Math.min(model.failures.f, nodes.length);
  const faulty = shuffled(nodes, draws).slice(0, f);
  const makers = makersUnder(model, faulty.length > 0);
  if (makers.length === 0) return [];
  const seen = new Set<string>();
  const isFirst = (what: string) => seen.size < seen.add(what).size;
  return Array.from({ length: count }, () => makers[draws.below(makers.length)]!).flatMap((maker) => {
    const node = faulty[draws.below(Math.max(1, faulty.length))]!;
    return maker({ ...options, nodes, draws, node, isFirst });
  });
}

/** `node` is one of the at most f nodes that may fail. `isFirst` returns true the first time it is called with a text. */
type Scene = Omit<PlanOptions, "nodes"> & {
  readonly nodes: readonly NodeId[];
  readonly draws: Draws;
  readonly node: NodeId;
  isFirst(what: string): boolean;
};
type Maker = (scene: Scene) => Fault[];

/** At most one crash per node, because several crashes of one node could overlap. */
const crashing: Maker = ({ draws, node, isFirst }) =>
  isFirst(`crash ${node}`) ? [crash(node, { atMs: draws.time() })] : [];
const crashingAndBack: Maker = ({ draws, node, withinMs, isFirst }) => {
  if (!isFirst(`crash ${node}`)) return [];
  const [a, b] = [draws.time(), draws.time()].sort((x, y) => x - y);
  return [crash(node, { atMs: a! }), restart(node, { atMs: Math.min(b! + 0.001, withinMs) })];
};
const omitting: Maker = ({ draws, node, model }) => {
  const of = model.failures.kind === "omission" ? model.failures.of : "both";
  return [omit(node, { atMs: draws.time(), of, probability: 0.5, forMs: draws.time() })];
};
const pausing: Maker = ({ draws, nodes, withinMs }) => [
  pause(nodes[draws.below(nodes.length)]!, {
    atMs: draws.time(),
    forMs: draws.below(Math.max(1, withinMs / 4)),
  }),
];
const pausingUntilGst: Maker = ({ draws, nodes, withinMs, model: { timing } }) => {
  const endMs = timing.kind === "partiallySynchronous" ? Math.min(timing.gstMs, withinMs) : 0;
  const [atMs, untilMs] = [draws.share(), draws.share()].sort((a, b) => a - b).map((at) => at * endMs);
  return [pause(nodes[draws.below(nodes.length)]!, { atMs: atMs!, forMs: untilMs! - atMs! })];
};
const partitioning: Maker = ({ draws, nodes }) => {
  const order = shuffled(nodes, draws);
  const size = 1 + draws.below(Math.max(1, nodes.length - 1));
  const cut =
    draws.below(3) === 0
      ? { from: order.slice(0, size), to: order.slice(size) }
      : { groups: [order.slice(0, size), order.slice(size)] };
  return [partition(cut, { atMs: draws.time(), forMs: draws.time() })];
};
const dropping: Maker = (scene) => [drop(...someLink(scene), { nth: 1 + scene.draws.below(20) })];
const duplicating: Maker = (scene) => [duplicate(...someLink(scene), { nth: 1 + scene.draws.below(20) })];
const corrupting: Maker = (scene) => [corrupt(...someLink(scene), { nth: 1 + scene.draws.below(20) })];
/** One jump per clock is enough. The kernel keeps the clock within its error bound. */
const skewing: Maker = ({ draws, nodes, model: { clocks }, isFirst }) => {
  const node = nodes[draws.below(nodes.length)]!;
  if (clocks.kind !== "stepping" || !isFirst(`skew ${node}`)) return [];
  const byMs = Math.round((2 * draws.share() - 1) * clocks.errorMs * 1000) / 1000;
  return [skew(node, { atMs: draws.time(), byMs })];
};
const damaging: Maker = ({ draws, node, model: { storage } }) => {
  const fields = corruptibleFields(storage);
  return [corruptDisk(node, { atMs: draws.time(), field: fields[draws.below(fields.length)]! })];
};

/** The functions that draw the faults which the model allows. */
function makersUnder({ failures, links, timing, clocks, storage }: SystemModel, hasFaulty: boolean): Maker[] {
  const crashes =
    failures.kind === "crashRecovery" ? crashingAndBack : failures.kind === "none" ? null : crashing;
  return [
    hasFaulty ? crashes : null,
    hasFaulty && failures.kind === "omission" ? omitting : null,
    timing.kind === "asynchronous" ? pausing : null,
    timing.kind === "partiallySynchronous" && timing.of === "nodes" ? pausingUntilGst : null,
    links.loss !== null || delaysMessages(timing) ? partitioning : null,
    links.loss !== null ? dropping : null,
    links.duplication !== null ? duplicating : null,
    links.corruption !== null ? corrupting : null,
    clocks.kind === "stepping" ? skewing : null,
    hasFaulty && corruptibleFields(storage).length > 0 ? damaging : null,
  ].filter((maker) => maker !== null);
}

function someLink({ nodes, draws }: Scene): [NodeId, NodeId] {
  const from = draws.below(nodes.length);
  return [nodes[from]!, nodes[(from + 1 + draws.below(Math.max(1, nodes.length - 1))) % nodes.length]!];
}

export function shuffled<Item>(items: readonly Item[], draws: Draws): Item[] {
  const order = [...items];
  for (let i = order.length - 1; i > 0; i--) {
    const j = draws.below(i + 1);
    [order[i], order[j]] = [order[j]!, order[i]!];
  }
  return order;
}

/**
 * Random faults until `calmAtMs`. Then all partitions heal, and crashed nodes come back if the model allows it. To test
 * recovery, use an `eventually` property with `afterMs: calmAtMs`.
 */
export function chaosThenCalm(
  options: Omit<PlanOptions, "withinMs"> & { readonly calmAtMs: number },
): Fault[] {
  const { calmAtMs, ...plan } = checkedOptions("chaosThenCalm", options, { ...rules, calmAtMs: "number" }, [
    ...required,
    "calmAtMs",
  ]);
  const nodes = nameNodes(options.nodes, "chaosThenCalm");
  const chaos = randomFaults({ ...plan, withinMs: calmAtMs });
  const revived =
    plan.model.failures.kind === "crashRecovery"
      ? nodes.map((node) => restart(node, { atMs: calmAtMs }))
      : [];
  return [...chaos, heal({ atMs: calmAtMs }), ...revived];
}

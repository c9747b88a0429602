/** Draws the faults of a trial. They end when the trial calms down. */
import {
  chaosThenCalm,
  crash,
  type Fault,
  type NodeId,
  type NodeView,
  pause,
  restart,
} from "@lightcone/simulation";
import type { Setting } from "./declaration.ts";
import type { Draws } from "./draws.ts";

export function faultsFor(
  seed: number,
  draws: Draws,
  setting: Setting,
  partitions: "none" | "both ways" | "any",
  steps?: number,
): readonly Fault[] {
  const { nodes, model, calmAtMs } = setting;
  const count = draws.whole(0, 15);
  const isAllowed = (fault: Fault) =>
    fault.kind !== "partition" ||
    partitions === "any" ||
    (partitions === "both ways" && "groups" in fault.cut);
  const faults = [
    ...chaosThenCalm({ seed, nodes, model, count, calmAtMs }).filter(isAllowed),
    ...pauses(draws, setting),
  ];
  if (model.failures.kind === "none" || model.failures.kind === "omission" || draws.chance(0.5))
    return faults;
  const others = faults.filter(({ kind }) => kind !== "crash" && kind !== "restart");
  return [...others, ...withinSteps(draws, setting, steps === undefined ? [2, 200] : [1, steps])];
}

/** Pauses of random nodes. They can last as long as the bounds on time do not hold yet. */
function pauses(draws: Draws, { nodes, model: { timing } }: Setting): readonly Fault[] {
  if (timing.kind !== "partiallySynchronous" || timing.gstMs === 0) return [];
  return Array.from({ length: draws.whole(0, 3) }, () => {
    const atMs = draws.whole(0, timing.gstMs - 1);
    return pause(draws.oneOf(nodes), { atMs, forMs: draws.whole(1, timing.gstMs - atMs) });
  });
}

/**
 * Crashes in the middle of a step, when only some of its messages have left. If nodes can restart, these do so at once.
 * Then any number of nodes may crash this way, because no two are down together.
 */
function withinSteps(
  draws: Draws,
  { nodes, model }: Setting,
  [first, last]: readonly [number, number],
): readonly Fault[] {
  const { failures } = model;
  const returns = failures.kind === "crashRecovery";
  const most = failures.kind === "crashStop" ? failures.f : nodes.length;
  const victims = draws.someOf(nodes, 1).slice(0, most);
  return victims.flatMap((node) => {
    const halts = crash(node, { inStep: draws.whole(first, last), keeping: draws.whole(0, 4) });
    return returns ? [halts, restart(node, { when: isDown(node) })] : [halts];
  });
}

const isDown = (node: NodeId) => (nodes: readonly NodeView<never>[]) =>
  nodes.some(({ id, up }) => id === node && !up);

import type { TracedFault } from "@lightcone/diagrams/reports";
import type { History } from "../clients/history.ts";
import { sleep } from "../context.ts";
import { type Random, randomOf } from "../random.ts";
import type { FaultName } from "../settings.ts";
import type { Cluster } from "./cluster.ts";
import type { Node } from "./node.ts";

type Strike = Pick<TracedFault, "text" | "groups"> & { readonly heal: () => unknown };

/** Begins a fault; null if it has nothing to affect. `round` counts the earlier faults of its kind. */
type Fault = (cluster: Cluster, random: Random, round: number) => Strike | null;

const namesOf = (nodes: readonly Node[]) => nodes.map(({ name }) => name).sort();

const unreliable =
  (kind: "loss" | "duplicate", text: string): Fault =>
  ({ nodes, network }) => {
    if (nodes.length < 2) return null;
    network.probabilities[kind] = 0.25;
    return { text, groups: [], heal: () => (network.probabilities[kind] = 0) };
  };

export const faults: Readonly<Record<FaultName, Fault>> = {
  partition({ nodes, network }, random, round) {
    if (nodes.length < 2) return null;
    const order = random.shuffled(nodes);
    const size = random.chance(0.5) ? 1 : Math.floor(nodes.length / 2);
    const bridges = nodes.length > 2 && round % 3 === 2 ? 1 : 0; // a node that still reaches both sides
    const groups = [namesOf(order.slice(0, size)), namesOf(order.slice(size + bridges))] as const;
    network.partition = groups;
    const text = `partition ${groups.map((group) => group.join(" ")).join(" | ")}`;
    return { text, groups, heal: () => (network.partition = [[], []]) };
  },
  kill(cluster, random, round) {
    // Replicas hide a missing write to disk unless all of them lose their memory at once.
    const victims = round % 2 === 1 ? cluster.nodes : random.shuffled(cluster.nodes).slice(0, 1);
    const killed = Promise.all(victims.map((node) => node.kill()));
    const names = namesOf(victims);
    return {
      text: `kill ${names.join(" ")}`,
      groups: [names],
      heal: () => killed.then(() => cluster.start(victims)),
    };
  },
  pause({ nodes }, random) {
    const victim = random.shuffled(nodes).find(({ state }) => state === "running");
    if (!victim) return null;
    victim.pause();
    return { text: `pause ${victim.name}`, groups: [[victim.name]], heal: () => victim.resume() };
  },
  loss: unreliable("loss", "lose a quarter of the messages"),
  duplicate: unreliable("duplicate", "duplicate a quarter of the messages"),
};

/** Lets each kind of fault come and go until the signal. It resolves when everything has healed. */
export async function injectFaults(cluster: Cluster, history: History, signal: AbortSignal): Promise<void> {
  const { context } = cluster;
  const { settings } = context;
  const repeat = async (kind: FaultName) => {
    const random = randomOf(settings.seed, kind);
    const wait = () => sleep(settings.faultIntervalMs * (0.5 + random.fraction()), signal);
    let round = 0;
    while (await wait()) {
      const strike = faults[kind](cluster, random, round);
      if (strike === null) continue;
      round++;
      const { heal, ...description } = strike;
      const traced: TracedFault = { kind, ...description, sinceMs: context.nowMs(), untilMs: null };
      history.startFault(traced);
      await wait();
      if (context.signal.aborted) return;
      history.stopFault(traced, context.nowMs());
      await heal();
    }
  };
  await Promise.all(settings.faults.map(repeat));
}

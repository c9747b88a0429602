/**
 * The attacks on a protocol in a setting: those with a name, and random ones. Each attack is legal under its model. Its
 * name identifies it, so that it can be repeated.
 */
import { attackSeedIn } from "@lightcone/base";
import {
  crash,
  draw,
  type Fault,
  noFailures,
  type NodeId,
  omit,
  partition,
  pause,
  randomFaults,
  stream,
} from "@lightcone/simulation";
import type { Bit } from "./candidate.ts";
import { clusterOf, gstMs, isByzantine, modelOf, type Setting, type Size } from "./settings.ts";

export type Attack = {
  readonly name: string;
  readonly seed: number;
  /** The nodes' inputs, and the values that the two clients propose if the nodes propose none. */
  readonly inputs: readonly Bit[];
  readonly wanted: readonly [Bit, Bit];
  readonly faults: readonly Fault[];
  /**
   * The Byzantine nodes. Twins run the protocol twice, once for each side. Slanderers send random messages from other
   * runs (`slanderer.ts`).
   */
  readonly twins: readonly NodeId[];
  readonly slanderers: readonly NodeId[];
  readonly sides: readonly [readonly NodeId[], readonly NodeId[]];
};

const noLiars: Pick<Attack, "twins" | "slanderers" | "sides"> = {
  twins: [],
  slanderers: [],
  sides: [[], []],
};

const named = (nodes: readonly NodeId[]): string => nodes.join(" and ");

/** Attacks with partitions, sleeping nodes, nodes that lie to two sides, and nodes that are silent or receive nothing. */
export function namedAttacks(setting: Setting, size: Size): readonly Attack[] {
  const cluster = clusterOf(size);
  const inputs = cluster.map((_, i): Bit => (i % 2 === 0 ? 0 : 1));
  const wanted = [0, 1] as const;
  const failing = subsetsOf(cluster, Math.min(size.faulty, cluster.length - 1));
  const withFaultyNodes = (name: string, strike: (node: NodeId) => Fault): readonly Attack[] =>
    failing.map((nodes) => ({
      name: `${named(nodes)} ${name}`,
      seed: 1,
      inputs,
      wanted,
      faults: nodes.map(strike),
      ...noLiars,
    }));
  return [
    ...waysToSplit(cluster, isByzantine(setting) ? size.faulty : 0).flatMap((way) =>
      splitAttacks(setting, way),
    ),
    ...withFaultyNodes("silent from the start", (node) => crash(node, { inStep: 1, keeping: 0 })),
    ...withFaultyNodes("silent after the first word", (node) => crash(node, { inStep: 1, keeping: 1 })),
    ...(setting.timing === "slow nodes" ? cluster.flatMap((node) => throughSleeper(cluster, node)) : []),
    ...(setting.failures !== "crash"
      ? [
          ...withFaultyNodes("unable to send", (node) => omit(node, { atMs: 0, of: "sends" })),
          ...withFaultyNodes("unable to hear", (node) => omit(node, { atMs: 0, of: "receives" })),
          ...cluster.flatMap((node) => heardLate(cluster, node)),
        ]
      : []),
  ];
}

/** A node crashes after it has sent one message, to a node that sleeps until the others have decided. */
function throughSleeper(cluster: readonly NodeId[], node: NodeId): readonly Attack[] {
  const sleeper = cluster.find((other) => other !== node)!;
  return ([0, 1] as const).map((bit) => ({
    name: `${node} silent after its ${bit} has left for ${sleeper}, who sleeps`,
    seed: 1,
    inputs: cluster.map((other): Bit => (other === node ? bit : ((1 - bit) as Bit))),
    wanted: [0, 1],
    faults: [crash(node, { inStep: 1, keeping: 1 }), pause(sleeper, { atMs: 0, forMs: gstMs })],
    ...noLiars,
  }));
}

/**
 * At first no node receives the messages of one node, and then only some do. In protocols with rounds, this changes in
 * round 1, 2, 3 or 4.
 */
const heardLate = (cluster: readonly NodeId[], node: NodeId): readonly Attack[] =>
  [50, 150, 250, 350].flatMap((atMs) =>
    [1, 2, 3].map((seed) => ({
      name: `${node} silent for ${atMs} ms and then heard by some, seed ${seed}`,
      seed,
      inputs: cluster.map((other): Bit => (other === node ? 0 : 1)),
      wanted: [0, 1] as const,
      faults: [
        omit(node, { atMs: 0, forMs: atMs, of: "sends" }),
        omit(node, { atMs, of: "sends", probability: 0.5 }),
      ],
      ...noLiars,
    })),
  );

type Way = Pick<Attack, "twins" | "sides">;

/** Two sides that begin with 0 and 1 and receive no messages from each other, as far as the timing allows. */
function splitAttacks({ timing }: Setting, { sides, twins }: Way): readonly Attack[] {
  const cluster = [...sides.flat(), ...twins].sort();
  const [zero, one] = sides;
  const liars = `${named(twins)} with two faces`;
  const lying = twins.length > 0 ? `, ${liars}` : "";
  const attack = {
    seed: 1,
    inputs: cluster.map((node): Bit => (one.includes(node) ? 1 : 0)),
    wanted: [0, 1] as const,
    twins,
    slanderers: [],
    sides,
  };
  switch (timing) {
    case "synchronous":
      return twins.length > 0
        ? [{ ...attack, name: `${liars}, one for ${named(zero)} and one for ${named(one)}`, faults: [] }]
        : [];
    case "slow nodes":
      return sides.map((side, bit) => ({
        ...attack,
        name: `${named(side)} asleep with ${bit}${lying}`,
        faults: side.map((node) => pause(node, { atMs: 0, forMs: gstMs })),
      }));
    default:
      return [
        {
          ...attack,
          name: `${named(zero)} cut off from ${named(one)}${lying}`,
          faults: [partition({ groups: sides }, { atMs: 0, forMs: gstMs })],
        },
      ];
  }
}

/** Every way to split the nodes into two sides, with at most `mostTwins` nodes on both. The most even ones come first. */
function waysToSplit(cluster: readonly NodeId[], mostTwins: number): readonly Way[] {
  const ways = Array.from({ length: 3 ** cluster.length }, (_, code): Way => {
    const groupOf = (i: number) => Math.floor(code / 3 ** i) % 3;
    const [zero, one, both] = [0, 1, 2].map((place) => cluster.filter((_, i) => groupOf(i) === place));
    return { sides: [zero!, one!], twins: both! };
  });
  const unevenness = ({ sides: [a, b] }: Way) => Math.abs(a.length - b.length);
  return ways
    .filter(({ sides, twins }) => sides.every((side) => side.length > 0) && twins.length <= mostTwins)
    .sort((a, b) => a.twins.length - b.twins.length || unevenness(a) - unevenness(b));
}

const subsetsOf = (cluster: readonly NodeId[], size: number): NodeId[][] =>
  size === 0
    ? [[]]
    : cluster.flatMap((node, i) => subsetsOf(cluster.slice(i + 1), size - 1).map((rest) => [node, ...rest]));

/** An attack with random inputs, faults and liars. */
export function randomAttack(setting: Setting, size: Size, seed: number): Attack {
  const cluster = clusterOf(size);
  const chance = stream(seed, "attack");
  const bit = (index: number): Bit => (draw(chance, index) < 0.5 ? 0 : 1);
  const lies = isByzantine(setting);
  const failing = Math.min(size.faulty, cluster.length - 1);
  const first = Math.floor(draw(chance, 0) * cluster.length);
  const liars = lies ? cluster.filter((_, i) => (i - first + cluster.length) % cluster.length < failing) : [];
  const honest = cluster.filter((node) => !liars.includes(node));
  const model = modelOf(setting, size.faulty);
  return {
    name: `random faults, seed ${seed}`,
    seed,
    inputs: cluster.map((_, i) => bit(i + 1)),
    wanted: [bit(101), bit(102)],
    faults: randomFaults({
      model: lies ? { ...model, failures: noFailures } : model,
      nodes: cluster,
      seed,
      count: 4,
      withinMs: gstMs,
    }),
    ...(seed % 2 === 0 ? { twins: liars, slanderers: [] } : { twins: [], slanderers: liars }),
    sides: [honest.filter((_, i) => bit(i + 201) === 0), honest.filter((_, i) => bit(i + 201) === 1)],
  };
}

/** Finds an attack by its name. */
export const attackNamed = (setting: Setting, size: Size, name: string): Attack => {
  const seed = attackSeedIn(name);
  if (seed !== undefined) return randomAttack(setting, size, seed);
  return namedAttacks(setting, size).find((attack) => attack.name === name)!;
};

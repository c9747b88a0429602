/**
 * A run of four or more replicas with late messages at first, three clients, and faulty replicas with a common attack.
 */
import {
  authenticatedByzantine,
  type NodeId,
  partiallySynchronous,
  type SimulateOptions,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions, nameNodes } from "@lightcone/simulation/parts";
import { pbftClients } from "./client.ts";
import type { Options } from "./state.ts";
import { strategies, traitor } from "./traitors.ts";
import { twoFaced } from "./two-faced.ts";

/** The behavior of the faulty replicas: one of the strategies, or the two-faced attack. */
export type Attack = keyof typeof strategies | "has two faces";
export const attacks = [...Object.keys(strategies), "has two faces"] as readonly Attack[];

export type Trial = {
  readonly attack: Attack;
  readonly seed: number;
  readonly nodes?: number | readonly NodeId[];
  /** The faulty replicas. By default, the seed picks one. */
  readonly faulty?: readonly NodeId[];
  readonly deltaMs?: number;
  readonly gstMs?: number;
  readonly options?: Partial<Options>;
};

export const operations = 6;
export const clients = 3;

const workload = (f: number) =>
  pbftClients({
    clients,
    operations,
    f,
    think: { betweenMs: [0, 100] },
    operation: (n, client) => (n % 2 === 0 ? { f: "read" } : { f: "write", value: `${client} ${n}` }),
  });

/**
 * Options for the kernel: `simulate(pbft(options), trial({ attack, seed }))`.
 *
 * @example
 * simulate(pbft(), trial({ attack: "has two faces", seed: 1 })).violations;
 */
export function trial(given: Trial): SimulateOptions {
  const {
    attack,
    seed,
    nodes: cluster = 4,
    faulty: chosen,
    deltaMs = 20,
    gstMs = 1_000,
    options = {},
  } = checkedOptions("trial", given, {
    attack: attacks,
    seed: "number",
    nodes: "any",
    faulty: "list",
    deltaMs: "number",
    gstMs: "number",
    options: "object",
  });
  const nodes = nameNodes(cluster, "trial");
  const faulty = chosen ?? [nodes[seed % nodes.length]!];
  const correct = nodes.filter((node) => !faulty.includes(node));
  const second = [...correct.slice(Math.ceil(correct.length / 2)), "c2"];
  const record =
    attack === "has two faces"
      ? twoFaced({ conspirators: faulty, second }, options)
      : traitor(strategies[attack], options);
  return {
    nodes,
    model: systemModel({
      timing: partiallySynchronous({ gstMs, deltaMs }),
      failures: authenticatedByzantine({ f: faulty.length }),
    }),
    workload: workload(options.f ?? 1),
    byzantine: Object.fromEntries(faulty.map((node) => [node, record])),
    seed,
    until: { timeMs: 30_000 },
  };
}

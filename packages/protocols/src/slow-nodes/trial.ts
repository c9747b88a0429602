/** A random run: nodes pause at random until the global stabilization time, and some of them crash or lie. */
import {
  authenticatedByzantine,
  constant,
  crash,
  crashStop,
  draw,
  type Fault,
  links,
  type NodeId,
  partiallySynchronous,
  pause,
  type Run,
  simulate,
  stream,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Bit } from "./proofs.ts";
import { phaseMs, type Rules, rules as sound, slowNodes, type State } from "./slow-nodes.ts";
import { type Attack, attacks, traitor } from "./traitors.ts";

export type Trial = {
  readonly seed: number;
  readonly nodes: number;
  /** How t nodes lie; without an attack any number of nodes may crash. */
  readonly attack?: Attack;
  readonly t?: number;
  readonly rules?: Rules;
};

const deltaMs = 20;
export const gstMs = 1_000;

/** The time by which every node that is up must have decided: each has owned a whole phase after the stabilization. */
export const decidedByMs = (nodes: number): number => gstMs + (nodes + 1) * 1.5 * phaseMs(deltaMs);

/** Repeated pauses of a node: long enough that others overtake it, and short enough that it returns and interferes. */
function stopAndGo(node: NodeId, seed: number): readonly Fault[] {
  const chance = stream(seed, "stop and go", node);
  const pauses: Fault[] = [];
  for (let atMs = 1, i = 0; atMs < gstMs; i += 2) {
    const untilMs = Math.min(gstMs, atMs + 2.5 * phaseMs(deltaMs) * draw(chance, i));
    pauses.push(pause(node, { atMs, forMs: untilMs - atMs }));
    atMs = untilMs + 4 * phaseMs(deltaMs) * draw(chance, i + 1);
  }
  return pauses;
}

/**
 * Often the owner of the first phase never starts, so that the others may lock different values. Any node may crash at some time.
 */
function crashes(node: NodeId, place: number, seed: number): readonly Fault[] {
  const chance = stream(seed, "crash", node);
  if (place === 0 && draw(chance, 0) < 0.7) return [crash(node, { atMs: 0 })];
  return draw(chance, 1) < 0.3 ? [crash(node, { atMs: draw(chance, 2) * gstMs })] : [];
}

export function trial(given: Trial): Run<State> {
  const {
    seed,
    nodes: count,
    attack,
    t = 0,
    rules = sound,
  } = checkedOptions("trial", given, {
    seed: "number",
    nodes: "number",
    attack: attacks,
    t: "number",
    rules: "object",
  });
  const nodes = ["A", "B", "C", "D", "E"].slice(0, count);
  const inputs = nodes.map((_, place): Bit => ((seed + (seed % 5 === 0 ? 0 : place)) % 2 === 0 ? 0 : 1));
  const options = { inputs, t, deltaMs, rules };
  const liars = attack ? Array.from({ length: t }, (_, i) => nodes[(seed % 3 ? i : seed + i) % count]!) : [];
  const failures = attack ? authenticatedByzantine({ f: t }) : crashStop({ f: count });
  return simulate(slowNodes(options), {
    nodes,
    model: systemModel({
      timing: partiallySynchronous({ gstMs, deltaMs, of: "nodes" }),
      failures,
      links: links(seed % 2 === 0 ? {} : { latency: constant({ ms: deltaMs }) }),
    }),
    faults: nodes.flatMap((node, place) => [
      ...stopAndGo(node, seed),
      ...(attack ? [] : crashes(node, place, seed)),
    ]),
    byzantine: Object.fromEntries(liars.map((node) => [node, traitor(attack!, options)])),
    seed,
    until: { timeMs: decidedByMs(count) },
  });
}

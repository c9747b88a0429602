/** Traitors for random trials and for searches in lock-step. */
import { draw, type NodeId, stream } from "@lightcone/simulation";
import type { Content } from "../../src/oral-messages/oral-messages.ts";
import { type Lie, distorted } from "../../src/oral-messages/traitors.ts";
import type { Adversary } from "../../src/shared/lock-step.ts";

/** The same traitors for `playRounds`. */
export const lying =
  (lies: Readonly<Record<NodeId, Lie>>): Adversary<Content> =>
  (node, _round, sends) => {
    const lie = lies[node];
    return { sends: lie ? distorted(sends, lie) : sends, halts: false };
  };

/** He says something random for each path and receiver, but always the same. */
export const fickle =
  (seed: number): Lie =>
  (to, path) =>
    words[Math.floor(words.length * draw(stream(seed, "lie", to, ...path), 0))]!;

const words = ["attack", "retreat", null] as const;

/**
 * Everything that one traitor can say in OM(1): to each receiver either order, or nothing. He passes on only one value,
 * so this covers all his strategies.
 */
export const allLies = (audience: readonly NodeId[]): readonly Lie[] =>
  Array.from({ length: words.length ** audience.length }, (_, strategy) => (to: NodeId) => {
    const digit = Math.floor(strategy / words.length ** audience.indexOf(to)) % words.length;
    return words[digit]!;
  });

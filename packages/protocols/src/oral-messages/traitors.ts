/**
 * Traitors that send messages only when a loyal general would, with any content they like. More is not needed: other
 * messages are detected and ignored, so silence and contradictory orders are the worst that a traitor can do.
 */
import { draw, inRounds, type NodeId, stream } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Adversary, Sends } from "../shared/lock-step.ts";
import { oralMessagesOptions } from "./option-rules.ts";
import { type Content, type Options, type Order, oralMessagesRounds } from "./oral-messages.ts";

/** What a traitor says in place of a loyal general's report; null for nothing. */
export type Lie = (to: NodeId, path: readonly NodeId[], value: Order) => Order | null;

export const opposite = (order: Order): Order => (order === "attack" ? "retreat" : "attack");

/**
 * He passes on the opposite of every order.
 *
 * @example
 * const _order = { m: 1, order: "attack" } as const;
 * simulate(oralMessages(_order), {
 *   nodes: 4,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: byzantine({ f: 1 }) }),
 *   byzantine: { C: traitor(_order, liar) },
 * });
 */
export const liar: Lie = (_to, _path, value) => opposite(value);

/**
 * He tells his friends to attack, and everyone else to retreat.
 *
 * @example
 * const _order = { m: 1, order: "attack" } as const;
 * simulate(oralMessages(_order), {
 *   nodes: 4,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: byzantine({ f: 1 }) }),
 *   byzantine: { A: traitor(_order, twoFaced(["B"])) },
 * });
 */
export const twoFaced =
  (friends: readonly NodeId[]): Lie =>
  (to) =>
    friends.includes(to) ? "attack" : "retreat";

export const silent: Lie = () => null;

const distorted = (sends: Sends<Content>, lie: Lie): Sends<Content> =>
  sends.flatMap(({ to, content: { path, value } }) => {
    const said = lie(to, path, value);
    return said === null ? [] : [{ to, content: { path, value: said } }];
  });

/**
 * The protocol of such a traitor, for the simulator's option `byzantine`.
 *
 * @example
 * const _order = { m: 1, order: "attack" } as const;
 * simulate(oralMessages(_order), {
 *   nodes: 4,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: byzantine({ f: 1 }) }),
 *   byzantine: { D: traitor(_order, silent) },
 * });
 */
export function traitor(given: Options, lie: Lie) {
  const options = checkedOptions("traitor", given, oralMessagesOptions);
  const loyal = oralMessagesRounds(options);
  const send: typeof loyal.send = (...asked) => distorted(loyal.send(...asked), lie);
  return inRounds(
    { ...loyal, name: "traitor", send, view: () => ({ role: "traitor" }) },
    { roundMs: options.roundMs ?? 100 },
  );
}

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

/**
 * Traitors that send messages only when a loyal general would, with any content they like. More is not needed: other
 * messages are detected and ignored, so silence and contradictory orders are the worst that a traitor can do.
 */
import { inRounds, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Sends } from "../shared/lock-step.ts";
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

export const distorted = (sends: Sends<Content>, lie: Lie): Sends<Content> =>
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

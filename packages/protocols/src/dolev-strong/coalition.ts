/**
 * Faulty nodes that cooperate. They can sign any value, including in the names of other members. They cannot forge the
 * signatures of correct nodes, and forwarding those changes nothing, because correct nodes send to all. Their only
 * choice is therefore, in each phase, which value to send to which node, with as many signatures as needed or with one.
 */
import { inRounds, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Sends } from "../shared/lock-step.ts";
import { type Chain, dolevStrongRounds, type Options } from "./dolev-strong.ts";
import { dolevStrongOptions } from "./option-rules.ts";

/** Sends a value to a node in a phase (from 1). `isShort`: with one signature, even if more are needed. */
export type Move = {
  readonly phase: number;
  readonly to: NodeId;
  readonly value: number;
  readonly isShort: boolean;
};
export type Plot = readonly Move[];

/** The value with the signatures of these nodes, in this order. */
export function chainOf(value: number, signers: readonly NodeId[]): Chain {
  const [first, ...rest] = signers;
  return rest.reduce<Chain>((chain, by) => ({ by, value: chain }), { by: first!, value });
}

/**
 * The coalition's messages in a phase. If more signatures are needed than it has members, the last member signs several
 * times.
 */
export const sendsOf = (plot: Plot, coalition: readonly NodeId[], phase: number): Sends<Chain> =>
  plot
    .filter((move) => move.phase === phase)
    .map(({ to, value, isShort }) => {
      const due = isShort ? 1 : phase;
      const signers = Array.from({ length: due }, (_, i) => coalition[i] ?? coalition.at(-1)!);
      return { to, content: chainOf(value, signers) };
    });

/**
 * The protocol of the first member on the simulator. The other members can use the one with an empty plot.
 *
 * @example
 * const options = { f: 1, value: 7 };
 * // The sender tells only B.
 * const plot = [{ phase: 1, to: "B", value: 7, isShort: false }];
 * simulate(dolevStrong(options), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: authenticatedByzantine({ f: 1 }) }),
 *   byzantine: { A: conspirator(options, plot, ["A"]) },
 * });
 */
export function conspirator(given: Options, plot: Plot, coalition: readonly NodeId[]) {
  const options = checkedOptions("conspirator", given, dolevStrongOptions);
  for (const move of plot)
    checkedOptions("A move of conspirator", move, {
      phase: "number",
      to: "text",
      value: "number",
      isShort: "flag",
    });
  const correct = dolevStrongRounds(options);
  const send: typeof correct.send = (_state, phase) => sendsOf(plot, coalition, phase);
  return inRounds(
    { ...correct, name: "conspirator", send, view: () => ({ role: "traitor" }) },
    { roundMs: options.phaseMs ?? 100 },
  );
}

/** All plots of a coalition, for searches in lock-step. */
import type { NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { type Plot, sendsOf } from "../../src/dolev-strong/coalition.ts";
import type { Chain } from "../../src/dolev-strong/dolev-strong.ts";
import type { Adversary } from "../../src/shared/lock-step.ts";

/** The coalition in lock-step: its first member sends all messages. */
export const plotting =
  (plot: Plot, coalition: readonly NodeId[]): Adversary<Chain> =>
  (node, phase, sends) => ({
    sends: node === coalition[0] ? sendsOf(plot, coalition, phase) : coalition.includes(node) ? [] : sends,
    halts: false,
  });

/**
 * Every plot against these nodes with these values: in each phase, each node gets each value fully signed, with one
 * signature, or not at all.
 */
export function allPlots(
  victims: readonly NodeId[],
  options: { phases: number; values: readonly number[]; short?: boolean },
): readonly Plot[] {
  const {
    phases,
    values,
    short = true,
  } = checkedOptions("allPlots", options, { phases: "number", values: "list", short: "flag" });
  const choices: readonly (readonly Plot[])[] = Array.from({ length: phases }, (_, i) => i + 1).flatMap(
    (phase) =>
      victims.flatMap((to) =>
        values.map((value) => [
          [],
          [{ phase, to, value, isShort: false }],
          ...(short && phase > 1 ? [[{ phase, to, value, isShort: true }]] : []),
        ]),
      ),
  );
  return choices.reduce<readonly Plot[]>(
    (plots, moves) => plots.flatMap((plot) => moves.map((move) => [...plot, ...move])),
    [[]],
  );
}

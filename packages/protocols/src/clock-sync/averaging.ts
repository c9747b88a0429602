/**
 * Clock synchronization by averaging — Lundelius & Lynch, "An upper and lower bound for clock synchronization",
 * Information and Control 62, 1984, §4. Clocks run at the rate of real time and are off by constants; every message
 * takes between d - u and d. Each node sends its clock's reading to all others. From the readings it receives, it
 * estimates how far each clock is ahead of its own, as if every message had taken d - u / 2. It then corrects its clock
 * by the average of all n differences, including 0 for its own. No two corrected clocks differ by more than
 * u (1 - 1 / n), and no algorithm does better (`evidence/clock-sync/shifting.ts`).
 * Left out: drift, faulty clocks, and repeated synchronization.
 */
import { type Context, defineProtocol, effects, type NodeId, type NodeView } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly } from "../shared/assumptions.ts";
import { deliveryWithin, driftWithin, noJumps } from "../shared/timing-assumptions.ts";
import { rounding } from "./drift.ts";

export type Message = { readonly type: "Time"; readonly readsMs: number };

export type State = {
  /**
   * The clock's reading at the start, the same instant for all nodes. Only the properties use it, to compare with real
   * time.
   */
  readonly startedMs: number;
  /** For each other node, how far its clock seems to be ahead. */
  readonly ahead: Readonly<Record<NodeId, number>>;
  readonly correctionMs: number | null;
};

/** Every message takes at most `delayMs`, and at least `uncertaintyMs` less. */
export type Options = { readonly delayMs: number; readonly uncertaintyMs: number };

const { broadcast } = effects<Message>();

/** The correction: the average of all differences, including 0 for the node's own clock. */
export const average = (ahead: readonly number[], nodes: number): number =>
  ahead.reduce((sum, difference) => sum + difference, 0) / nodes;

/** The greatest difference between two corrected clocks. Null until all are corrected. */
export function skewMs(nodes: readonly NodeView<State>[]): number | null {
  const corrected = nodes.map(({ state }) =>
    state.correctionMs === null ? NaN : state.startedMs + state.correctionMs,
  );
  const skew = Math.max(...corrected) - Math.min(...corrected);
  return Number.isNaN(skew) ? null : skew;
}

/**
 * Each node corrects its clock by the average of its estimated differences from all clocks.
 *
 * @example
 * simulate(averaging({ delayMs: 50, uncertaintyMs: 20 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 50 }), clocks: offsetClocks({ withinMs: 100 }) }),
 * });
 */
export const averaging = (
  options: Partial<Options> = {},
  correction: (ahead: readonly number[], nodes: number, context: Context) => number = average,
) => {
  const { delayMs = 50, uncertaintyMs = 20 } = checkedOptions("averaging", options, {
    delayMs: "number",
    uncertaintyMs: "number",
  });
  const areWithinBound = (nodes: readonly NodeView<State>[]) =>
    (skewMs(nodes) ?? 0) <= uncertaintyMs * (1 - 1 / nodes.length) + rounding;

  return defineProtocol<State, Message>({
    name: "Lundelius-Lynch averaging",
    view: ({ correctionMs }) => ({ "corrects its clock by, ms": correctionMs }),
    assumes: { ...crashesOnly, ...driftWithin(0), ...noJumps, ...deliveryWithin(delayMs) },

    init: ({ clock, peers }) => [
      { startedMs: clock, ahead: {}, correctionMs: null },
      ...broadcast(peers, { type: "Time", readsMs: clock }),
    ],

    onTimer: {},

    onMessage: {
      Time(state, { readsMs }, context) {
        const { from, clock, peers, cluster } = context;
        if (state.ahead[from] !== undefined) return [state]; // a duplicate may arrive later than the maximal delay
        const ahead = { ...state.ahead, [from]: readsMs + delayMs - uncertaintyMs / 2 - clock };
        const isComplete = peers.every((peer) => ahead[peer] !== undefined);
        const inOrder = peers.map((peer) => ahead[peer]!);
        const correctionMs = isComplete ? correction(inOrder, cluster.length, context) : null;
        return [{ ...state, ahead, correctionMs }];
      },
    },

    always: {
      "corrected clocks agree to within u (1 - 1 / n)": areWithinBound,
      "corrected clocks agree, which assumes no drift, no restart, and delays from d - u to d":
        areWithinBound,
    },

    sometimes: {
      "clocks are corrected": (nodes) => skewMs(nodes) !== null,
      "corrected clocks still differ by half of the bound": (nodes) =>
        (skewMs(nodes) ?? 0) > (uncertaintyMs / 2) * (1 - 1 / nodes.length),
    },
  });
};

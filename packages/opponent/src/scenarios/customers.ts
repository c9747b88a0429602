/** Builds the customers of a scenario from waves. */
import type { Dice } from "./dice.ts";
import { PLAIN_PICKS } from "./picks.ts";
import type { Customer, Scenario } from "./scenario.ts";
import type { Scene } from "./stage.ts";

export type Arrival = Pick<Customer, "gapMs" | "picks" | "isProbe">;

/** The ways to give ids: in order, out of order, and so that they differ only in case, in punctuation, or far from both ends. */
const NAMINGS: readonly ((turn: number) => string)[] = [
  (turn) => `${turn + 1}`,
  (turn) => `${((turn + 1) * 7_919) % 10_007}`,
  (turn) => `${1 + (turn >> 1)}${"aA"[turn % 2]}`,
  (turn) => `${1 + (turn >> 1)}${["-23", "2-3"][turn % 2]}`,
  (turn) => `${"0".repeat(64)}${turn + 1}${"0".repeat(32)}`,
];

export const nameInOrder = NAMINGS[0]!;

export const drawNaming = (dice: Dice) => NAMINGS[dice.choose(0, 0, 1, 1, 2, 3, 4)]!;

export function joinWaves(waves: readonly (readonly Arrival[])[], name = nameInOrder): Customer[] {
  const arrivals = waves.flatMap((members, wave) => members.map((arrival) => ({ ...arrival, wave })));
  return arrivals.map((arrival, number) => ({ ...arrival, number, id: name(number) }));
}

/** One ordinary customer, if the scene has any, and no fault. */
export const createPlainScenario = ({ request, latencyMs }: Scene): Scenario => ({
  customers: request ? joinWaves([[{ gapMs: 0, picks: PLAIN_PICKS }]]) : [],
  strikes: [],
  addressedBy: "call",
  storms: [],
  picks: PLAIN_PICKS,
  latencyMs: latencyMs[1],
  latencySeed: null,
  midnight: null,
  choiceSeed: 1,
  clockOffsetsMs: {},
});

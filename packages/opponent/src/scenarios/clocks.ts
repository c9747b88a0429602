/** Sets the clocks of the nodes wrong. */
import { Dice } from "./dice.ts";
import type { Scenario } from "./scenario.ts";
import type { Scene } from "./stage.ts";

/** The same scenarios with the offsets that the limits allow. Most are extreme, because mistakes need two clocks that are far apart. */
export function* withClocks(scene: Scene, seed: number, scenarios: Iterable<Scenario>): Generator<Scenario> {
  const { clocks } = scene.limits;
  if (clocks === undefined) return yield* scenarios;
  const { offByMs } = clocks;
  const dice = new Dice(seed, "clocks");
  const drawOffset = () => dice.choose(1, -1) * dice.choose(offByMs, offByMs, dice.below(offByMs));
  for (const scenario of scenarios) {
    const offsets = scene.run.nodes.map((node) => [node, drawOffset()] as const);
    yield { ...scenario, clockOffsetsMs: Object.fromEntries(offsets.filter(([, ms]) => ms !== 0)) };
  }
}

/** Generates scenarios in which limits are at their maximum: each alone, then in pairs, and then all together. Chance rarely gets there. */
import { createPlainScenario, drawNaming, joinWaves } from "./customers.ts";
import { Dice } from "./dice.ts";
import type { Knowledge, Target } from "./knowledge.ts";
import { listUnusualPicks, MOST_PICKS, PLAIN_PICKS } from "./picks.ts";
import { findLongestMs, type Picks, type Scenario, type Storm } from "./scenario.ts";
import type { Scene } from "./stage.ts";

/** How a scenario differs from a crowd of plain customers who all come at once. */
type Extreme = {
  readonly everyMs?: number;
  readonly pick?: (turn: number) => Picks;
  readonly targets?: readonly Target[];
  /** The share of their messages that are struck. Default: all. */
  readonly share?: number;
};

export function* generateAtLimits(
  scene: Scene,
  knowledge: Knowledge,
  seed: number,
  size: number,
): Generator<Scenario> {
  const dice = new Dice(seed, `scenarios with ${size} customers`);
  const paces: Extreme[] = [{ everyMs: 50 }, { everyMs: 1_000 }, { everyMs: scene.longestGapMs }];
  const crowds = listUnusualPicks(scene).flatMap((picks): Extreme[] => [
    { pick: () => picks },
    { pick: (turn) => (turn === 0 ? picks : PLAIN_PICKS) },
    { pick: (turn) => (turn < size - 1 ? picks : PLAIN_PICKS) },
    { pick: (turn) => (turn < size / 2 ? picks : PLAIN_PICKS) },
  ]);
  const storms = knowledge.targets.flatMap((target): Extreme[] => [
    { targets: [target] },
    { targets: [target], share: 0.5 },
  ]);
  const axes = [paces, crowds, storms].filter((axis) => axis.length > 0);
  const pairs = axes.flatMap((axis, place) =>
    axes.slice(place + 1).flatMap((other) => axis.flatMap((one) => other.map((two) => ({ ...one, ...two })))),
  );
  const build = (extreme: Extreme) =>
    buildScenario(extreme, size, { scene, dice, affordableMs: knowledge.drawAffordableMs(dice) });
  // A budget may allow only a few large scenarios, and plain customers behind a demanding crowd reveal most.
  const first: Extreme = { pick: (turn) => (turn < 0.75 * size ? MOST_PICKS : PLAIN_PICKS) };
  for (const extreme of [first, ...dice.shuffle(axes.flat()), ...dice.shuffle(pairs)]) yield build(extreme);
  if (axes.length < 3) return;
  while (true) yield build(Object.assign({}, ...axes.map((axis) => dice.chooseFrom(axis))));
}

/** Two customers meet each kind of fault at its full length, all faults between two services together, and a fault at the edge of each long time in the code. */
export function* generateAtEdges(scene: Scene, knowledge: Knowledge, seed: number): Generator<Scenario> {
  const dice = new Dice(seed, "scenarios at edges");
  const size = Math.min(2, scene.mostCustomers);
  const build = (extreme: Extreme, affordableMs: number) =>
    buildScenario(extreme, size, { scene, dice, affordableMs });
  const lasting = knowledge.targets.filter(({ kind }) => kind !== "lose");
  for (const [target] of Map.groupBy(lasting, ({ kind, node, link }) => `${kind} ${node ?? link}`).values())
    yield build({ targets: [target!] }, Infinity);
  const oneWay = Map.groupBy(knowledge.targets, ({ link }) => link);
  const bothWays = Map.groupBy(knowledge.targets, ({ link }) => link.split(" ").sort().join());
  for (const targets of [...oneWay.values(), ...bothWays.values()])
    if (targets.length > 1) yield build({ targets }, knowledge.drawAffordableMs(dice));
  if (scene.mostCustomers > SMALLEST_BURSTS) yield* generateBursts(scene, knowledge);
  const times = knowledge.numbers.filter((ms) => ms >= 1_000 && ms <= scene.longestGapMs);
  const earlyMs = Math.ceil(3 * scene.latencyMs[1]);
  for (const ms of times.toReversed())
    for (const target of dice.shuffle(knowledge.targets))
      yield build({ everyMs: Math.max(0, Math.floor(ms) - earlyMs), targets: [target] }, size * ms);
}

const SMALLEST_BURSTS = 4;
const LARGEST_BURST = 8;

/** One customer opens a window of time, and bursts come just before and just after its end. */
function* generateBursts(scene: Scene, { numbers }: Knowledge): Generator<Scenario> {
  const size = Math.min(LARGEST_BURST, (scene.mostCustomers - 1) >> 1);
  const burst = (afterMs: number, length: number) =>
    Array.from({ length }, (_, turn) => ({ gapMs: turn === 0 ? afterMs : 0, picks: PLAIN_PICKS }));
  for (const ms of numbers.filter((one) => one >= 100 && one <= 10_000).slice(0, 4))
    yield {
      ...createPlainScenario(scene),
      customers: joinWaves([burst(0, 1), burst(Math.floor(ms) - 2, size), burst(4, size)]),
    };
}

type Means = { readonly scene: Scene; readonly dice: Dice; readonly affordableMs: number };

function buildScenario(extreme: Extreme, size: number, { scene, dice, affordableMs }: Means): Scenario {
  const { everyMs = 0, pick = () => PLAIN_PICKS, targets = [], share = 1 } = extreme;
  const gapMs = Math.min(everyMs, Math.max(1_000, Math.ceil(affordableMs / size)));
  const wave = Array.from({ length: size }, (_, turn) => ({
    gapMs: turn === 0 ? 0 : gapMs,
    picks: pick(turn),
  }));
  return {
    ...createPlainScenario(scene),
    customers: joinWaves([wave], drawNaming(dice)),
    storms: targets.map((target) => ({ ...createStorm(target, scene, affordableMs), share })),
    picks: dice.choose(PLAIN_PICKS, MOST_PICKS),
    choiceSeed: 1 + dice.below(1_000_000_000),
  };
}

/** Strikes as often and as long as the limits allow. */
function createStorm(target: Target, { limits }: Scene, affordableMs: number): Storm {
  const ms = Math.min(findLongestMs(limits, target.kind), affordableMs, limits.totalMs ?? Infinity);
  return { ...target, after: 0, skip: 0, share: 1, times: Infinity, drawMs: () => ms };
}

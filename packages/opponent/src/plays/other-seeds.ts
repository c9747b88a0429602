/** Attacks code that draws random numbers again with other ones. The model keeps the seed that the author has chosen for the scene. */
import type { Survival } from "@lightcone/contract";
import { type Meter, Mistake, replay, type Run } from "@lightcone/simulation";
import { isLive, loadedSeeds, untilException } from "@lightcone/simulation/parts";
import type { Refutation } from "./judge-play.ts";
import { continueCount, countSearchedPlays } from "./meters.ts";
import { getErrorMessage, measureRun, type Observer } from "./play.ts";

/** The limit of the work for all short searches, in events. */
export const SEEDS_EFFORT = 120_000;

/** The limit for each whole search. It can only refute, so it need not finish in a large game. */
const WHOLE_EFFORT = 15_000;

/** Loaded dice miss a failure that needs a draw from the middle of its range, so this many seeds are ordinary. */
const WHOLE_SEEDS = 2;

/** Each pass gets an equal share of the effort. A rare coincidence needs many seeds, and a long attack needs much work for each. */
const SEEDS_BY_PASS = [100, 5];

type Options<Found> = {
  readonly meter: Meter;
  readonly effort: number;
  /** Whether `effort` also covers the whole searches. */
  readonly isWholeEffort?: boolean;
  /** The search for one seed. Null if the run has no goal. */
  attack(run: Run, options: { readonly meter: Observer; readonly effort: number }): Found | Survival | null;
};

type Unrefuted = { readonly kind: "unrefuted"; readonly seeds: number; readonly plays: number };

/** Code that throws without a move. It has no turns, so it needs no names. */
type Thrown = { readonly kind: "threw"; readonly turns: []; readonly script: []; readonly thrown: string };

/** What the runs so far have cost, and the most numbers of each kind that one of them has drawn. */
type Seen = { spent: number; plain: number; loadable: number };

type Trial = { readonly choiceSeed: number; readonly effort: number };

export const hasDrawn = ({ trace: { draws } }: Run): boolean => draws.plain + draws.loadable > 0;

export function attackWithOtherSeeds<Found extends Refutation>(
  run: Run,
  options: Options<Found>,
): ((Found | Thrown) & { choiceSeed: number }) | Unrefuted {
  const { meter, effort, isWholeEffort } = options;
  const seen: Seen = { spent: 0, ...run.trace.draws };
  const observer: Observer = {
    spend: (...progress) => meter.spend(...progress),
    onRun({ metrics, trace: { draws } }) {
      seen.spent += measureRun(metrics.events);
      seen.plain = Math.max(seen.plain, draws.plain);
      seen.loadable = Math.max(seen.loadable, draws.loadable);
    },
  };
  let seeds = 0;
  let plays = 0;
  // Ten shallow searches would find less than a few deep ones.
  const allot = () => (isWholeEffort ? (effort - seen.spent) / 3 : WHOLE_EFFORT);
  for (const trial of planTrials(run, seen, effort, allot)) {
    if (isWholeEffort && seen.spent > effort) break;
    const result = runTrial(trial, run, continueCount(observer, plays), options);
    if (result === null || result.kind === "unjudged") continue;
    if (result.kind !== "survived") return { ...result, choiceSeed: trial.choiceSeed };
    seeds++;
    plays += countSearchedPlays(result);
  }
  return { kind: "unrefuted", seeds, plays };
}

/** Services get a few whole searches, most with loaded dice. Draws that cannot be loaded need many short searches instead. */
function* planTrials(run: Run, seen: Readonly<Seen>, effort: number, allot: () => number): Generator<Trial> {
  const ownSeed = run.options.choiceSeed ?? run.options.seed;
  let latest = 0;
  function nextSeed(): number {
    latest++;
    if (latest === ownSeed) latest++;
    return latest;
  }
  if (isLive(run.protocol)) {
    // The first search also counts the draws that only a move brings about.
    yield { choiceSeed: nextSeed(), effort: allot() };
    for (const choiceSeed of loadedSeeds(seen.loadable)) yield { choiceSeed, effort: allot() };
    for (let count = 1; count < WHOLE_SEEDS; count++) yield { choiceSeed: nextSeed(), effort: allot() };
    if (seen.plain === 0) return;
  }
  const before = seen.spent;
  const share = effort / SEEDS_BY_PASS.length;
  for (const [pass, seeds] of SEEDS_BY_PASS.entries())
    for (let count = 0; count < seeds && seen.spent - before < share * (pass + 1); count++)
      yield { choiceSeed: nextSeed(), effort: share / seeds };
}

/** Null if the model forbids the scene's own faults in this run. */
function runTrial<Found>(
  { choiceSeed, effort }: Trial,
  original: Run,
  meter: Observer,
  options: Options<Found>,
): Found | Thrown | Survival | null {
  try {
    const run = untilException(() => replay(original, { choiceSeed }, meter));
    meter.onRun?.(run);
    const thrown = getErrorMessage(run);
    if (thrown !== undefined) return { kind: "threw", turns: [], script: [], thrown };
    return options.attack(run, { meter, effort });
  } catch (error) {
    if (error instanceof Mistake) return null;
    throw error;
  }
}

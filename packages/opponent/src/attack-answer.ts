/** The search that judges an answer: plays, and then generated scenarios. */
import { type Baseline, counted } from "@lightcone/base";
import { movesIn } from "@lightcone/contract/moves";
import type { Meter, Run } from "@lightcone/simulation";
import { FailingRoutes } from "./failing-routes.ts";
import { attackChecks, type ChecksAttack, type ChecksOptions } from "./plays/attack-checks.ts";
import type { Refutation } from "./plays/judge-play.ts";
import type { Observer } from "./plays/play.ts";
import { attackWithScenarios, type ScenarioOptions } from "./scenarios/attack-scenarios.ts";
import type { Played } from "./scenarios/play.ts";
import { shrinkScenario } from "./scenarios/shrink.ts";
import { readScene, type Scene } from "./scenarios/stage.ts";
import { type Generated, summarizeSearches, type Summary } from "./summarize-searches.ts";

/** What breaks a check. The reader knows the scene's own run and can repeat a play, so a scenario counts only if there is none. */
export type Breach =
  | {
      readonly play: Refutation;
      /** An answer earns no points if it breaks the run without a move, unless the starter fails the same check there. */
      readonly failsWithoutMoves: boolean;
    }
  | { readonly scenario: Played; readonly scene: Scene };

export type AnswerAttack = {
  /** The scene's own run, and then its cases. */
  readonly runs: readonly Run[];
  /** One entry for each check. */
  readonly breaches: readonly (Breach | undefined)[];
  /** What the other checks have survived, or why nothing has tested them. */
  summarize(): Summary;
  /** The scene, if scenarios were generated for it. */
  readonly scene: Scene | undefined;
  /** These two are complete only for the solution. */
  readonly baseline: Baseline;
  readonly failingRoutes: ReturnType<FailingRoutes["list"]>;
};

type Options = ChecksOptions & { readonly numbers: readonly number[] };

/** The search has its own limit, so it spends nothing of the meter. */
export function attackAnswer(run: Run, meter: Meter, { numbers, ...options }: Options): AnswerAttack {
  const routes = new FailingRoutes();
  const progress: Observer = {
    onRun: ({ trace }) => routes.add(trace.routeErrors),
    spend: (_events, status, plays = 0) => meter.spend(0, status ?? `${counted(plays, "play")} tried`, plays),
  };
  const attacked = attackChecks(run, progress, options);
  const generated = attackFurther(run, attacked, {
    numbers,
    least: options.baseline?.scenarios,
    meter: progress,
    onPlayed: ({ routeErrors }) => routes.add(routeErrors),
  });
  const shrinking: Meter = { spend: () => meter.spend(0, "shrinking a failure") };
  const breaches = attacked.counterexamples.map((play, check): Breach | undefined => {
    if (play) return { play, failsWithoutMoves: isWithoutMoves(play) };
    const found = generated?.failures[check];
    return (
      found && { scenario: shrinkScenario(generated.scene, found, check, shrinking), scene: generated.scene }
    );
  });
  return {
    runs: attacked.runs,
    breaches,
    summarize: () => summarizeSearches(attacked, generated, options),
    scene: generated?.scene,
    baseline: { ...attacked.baseline, ...(generated && { scenarios: generated.finished }) },
    failingRoutes: routes.list(),
  };
}

/** Undefined if the scene has no scenarios, or if its own run is stuck. */
function attackFurther(
  run: Run,
  { counterexamples, isStuck, budget }: ChecksAttack,
  options: Pick<ScenarioOptions, "numbers" | "least" | "meter" | "onPlayed">,
): Generated | undefined {
  const scene = readScene(run);
  if (scene === undefined || isStuck) return undefined;
  const attacked = attackWithScenarios(scene, {
    effort: budget.scenarios,
    effortAfterFailure: budget.afterFailure.scenarios,
    isBroken: counterexamples.map(Boolean),
    ...options,
  });
  return { ...attacked, scene };
}

function isWithoutMoves({ kind, case: index, choiceSeed, turns }: Refutation): boolean {
  const isOwnRun = index === undefined && choiceSeed === undefined;
  return isOwnRun && movesIn(turns).length === 0 && kind !== "threw" && kind !== "unjudged";
}

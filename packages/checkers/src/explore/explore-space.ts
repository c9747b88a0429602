import { Mistake } from "@lightcone/simulation";
import type { Counterexample, Exploration } from "./exploration.ts";
import type { Fairness } from "./liveness/graph.ts";
import { findLivenessViolation, type LivenessProperty } from "./liveness/liveness.ts";
import type { Violation } from "./search/found.ts";
import { Guard, type Watch } from "./search/guard.ts";
import { counted } from "./search/in-words.ts";
import { search, type SearchMethod } from "./search/search.ts";
import type { Space } from "./search/space.ts";
import type { Ending } from "./search/strategies.ts";
import { sentenceOf } from "./words.ts";

/** What to explore, which properties to check, and how to report a violation. */
export type Subject<State, Seen> = {
  readonly space: Space<State>;
  readonly sometimes: readonly string[];
  readonly livenessProperties: readonly LivenessProperty<State>[];
  readonly fairnessOf: (action: number) => Fairness;
  readonly bounds: readonly string[];
  readonly notes: readonly string[];
  /** The run along a trail of steps. From step `loopsTo` on, it repeats. */
  tell(property: string, trail: readonly number[], loopsTo: number | null): Counterexample<Seen>;
  effort(): Exploration<Seen>["effort"];
  /** Whether the search that just ended relied on an assumption that failed, so that it must run again. */
  startsAgain?(ending: Ending): boolean;
};

/** An exploration whose options have been checked. */
export type Task<State, Seen> = {
  readonly subject: Subject<State, Seen>;
  readonly method: SearchMethod;
  readonly watch: Watch;
};

/** The figures of a finished search. `limit` is the limit that ended it, if any. */
export type Totals = Pick<
  Exploration<unknown>,
  "distinct" | "generated" | "depth" | "unreached" | "bytes"
> & {
  readonly limit: string | null;
};

/** Memory per state and its steps in the graph that liveness checking needs. */
const bytesPerState = 1_000;

/** Searches the states, then checks the liveness properties, if there are any, on the whole graph. */
export function exploreSpace<State, Seen>(task: Task<State, Seen>): Exploration<Seen> {
  const { space, sometimes } = task.subject;
  let searched = search(space, sometimes, task.method, task.watch);
  while (task.subject.startsAgain?.(searched.ending))
    searched = search(space, sometimes, task.method, task.watch);
  const { found, ending } = searched;
  const { visited, generated, unreached, violation } = found;
  const totals = { ...ending, distinct: visited.size, generated, unreached: [...unreached], bytes: 0 };
  return { ...conclude(task, totals, violation), bytes: new Guard(found, space, task.watch).bytes };
}

/** Checks the liveness properties if the search was complete, and describes the result. */
export function conclude<State, Seen>(
  { subject, watch }: Task<State, Seen>,
  totals: Totals,
  violation: Violation | null,
): Exploration<Seen> {
  const { space, bounds, notes } = subject;
  const { distinct, generated, depth, unreached, bytes } = totals;
  if (generated === 0)
    throw new Mistake("The bounds exclude every initial state, so there is nothing to explore: loosen them.");
  const isWhole = violation === null && totals.limit === null;
  const mostKept = Math.min(watch.limits.states, Math.floor(watch.limits.bytes / bytesPerState));
  const liveness = isWhole
    ? findLivenessViolation(space, subject.livenessProperties, subject.fairnessOf, mostKept)
    : null;
  const limit =
    liveness === "limit" ? `${counted(mostKept, "state")} in the graph that liveness needs` : totals.limit;
  const counterexample = violation
    ? subject.tell(violation.property, violation.trail, null)
    : liveness !== null && liveness !== "limit"
      ? subject.tell(
          liveness.name,
          [...liveness.lasso.stem, ...liveness.lasso.cycle],
          liveness.lasso.stem.length - 1,
        )
      : null;
  const account = {
    distinct,
    generated,
    depth,
    complete: isWhole && limit === null,
    unreached,
    falseMatchChance: distinct ** 2 / 2 ** 65,
  };
  return {
    ...account,
    verdict: counterexample
      ? { kind: "illegal", counterexample }
      : limit !== null
        ? { kind: "unknown", limit }
        : { kind: "ok" },
    checked: sentenceOf({
      ...account,
      bounds,
      notes,
      limit,
      broken: counterexample && { property: counterexample.property, steps: counterexample.steps.length - 1 },
    }),
    bytes,
    effort: subject.effort(),
  };
}

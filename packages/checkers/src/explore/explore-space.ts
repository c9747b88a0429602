import { Mistake } from "@lightcone/simulation";
import type { Counterexample, Exploration } from "./exploration.ts";
import type { Fairness } from "./liveness/graph.ts";
import { findLivenessViolation, type LivenessProperty } from "./liveness/liveness.ts";
import { Guard, type Watch } from "./search/guard.ts";
import { counted } from "./search/in-words.ts";
import { search, type SearchMethod } from "./search/search.ts";
import type { Space } from "./search/space.ts";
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
};

/** An exploration whose options have been checked. */
export type Task<State, Seen> = {
  readonly subject: Subject<State, Seen>;
  readonly method: SearchMethod;
  readonly watch: Watch;
};

/** Memory per state and its steps in the graph that liveness checking needs. */
const bytesPerState = 1_000;

/** Searches the states, then checks the liveness properties, if there are any, on the whole graph. */
export function exploreSpace<State, Seen>({ subject, method, watch }: Task<State, Seen>): Exploration<Seen> {
  const { space, bounds, notes } = subject;
  const { found, ending } = search(space, subject.sometimes, method, watch);
  if (found.generated === 0)
    throw new Mistake("The bounds exclude every initial state, so there is nothing to explore: loosen them.");
  const { violation } = found;
  const isWhole = violation === null && ending.limit === null;
  const mostKept = Math.min(watch.limits.states, Math.floor(watch.limits.bytes / bytesPerState));
  const liveness = isWhole
    ? findLivenessViolation(space, subject.livenessProperties, subject.fairnessOf, mostKept)
    : null;
  const limit =
    liveness === "limit" ? `${counted(mostKept, "state")} in the graph that liveness needs` : ending.limit;
  const counterexample = violation
    ? subject.tell(violation.property, violation.trail, null)
    : liveness !== null && liveness !== "limit"
      ? subject.tell(
          liveness.name,
          [...liveness.lasso.stem, ...liveness.lasso.cycle],
          liveness.lasso.stem.length - 1,
        )
      : null;
  const distinct = found.visited.size;
  const account = {
    distinct,
    generated: found.generated,
    depth: ending.depth,
    complete: isWhole && limit === null,
    unreached: [...found.unreached],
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
    bytes: new Guard(found, space, watch).bytes,
    effort: subject.effort(),
  };
}

import type { Run } from "../runs/run.ts";
import { casesOf } from "../views/cases.ts";
import { executionOf } from "./execution-of.ts";

/**
 * The run that a scene shows. If it has no goal and its own run keeps the checks, that is the case that an exercise's verdict
 * names: the shortest of those that break the earliest check.
 */
export function shownRunOf(run: Run): Run {
  const { goal, cases, checks = {} } = run.protocol.picture ?? {};
  if (goal !== undefined || cases === undefined) return run;
  const places = Object.keys(checks).map((_, place) => place);
  if (brokenIn(run, places).length > 0) return run;
  const shortest: (Run | undefined)[] = places.map(() => undefined);
  for (const one of casesOf(run)) {
    for (const place of brokenIn(one, places)) {
      const best = shortest[place];
      if (best === undefined || one.trace.length < best.trace.length) shortest[place] = one;
    }
    if (shortest.every(Boolean)) break; // the judge stops here too
  }
  return shortest.find(Boolean) ?? run;
}

/** Those of the checks at these places that a run breaks. */
function brokenIn(run: Run, places: readonly number[]): readonly number[] {
  const undrawn = run.drawn({ view: () => ({}), narrate: () => undefined, label: () => undefined });
  const results = executionOf(undrawn, { limit: Infinity }).appearance?.checks;
  if (results === undefined) return run.exception === null ? [] : places;
  return places.filter((place) => results[place]?.failure !== undefined);
}

import type { Run } from "../runs/run.ts";
import { casesOf } from "../views/cases.ts";
import { executionOf } from "./execution-of.ts";

/** The run that a scene shows. Without a goal, that is its first failing case if its own run keeps the checks. */
export function shownRunOf(run: Run): Run {
  const { goal, cases } = run.protocol.picture ?? {};
  if (goal !== undefined || cases === undefined || fails(run)) return run;
  return casesOf(run).find(fails) ?? run;
}

function fails(run: Run): boolean {
  const undrawn = run.drawn({ view: () => ({}), narrate: () => undefined, label: () => undefined });
  const results = executionOf(undrawn, { limit: Infinity }).appearance?.checks;
  return results?.some(({ failure }) => failure !== undefined) ?? run.exception !== null;
}

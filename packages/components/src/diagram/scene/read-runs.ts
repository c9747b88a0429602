import { type Execution, readExecution } from "@lightcone/diagrams/executions";
import { sharedStory, stagedFor, type Staging, stagingOf, storyOf } from "@lightcone/diagrams/scene";
import type { NamedRun } from "./scene.tsx";

export type StagedRun = { readonly name: string; readonly staging: Staging };

const known = new WeakMap<object, Execution | null>();

const MOST_RUNS = 4;

/** The runs of a scene; null if one of them is no execution, or has no event. */
export function readRuns(runs: readonly NamedRun[], verdict = ""): StagedRun[] | null {
  const read = runs.slice(0, MOST_RUNS).map((run) => {
    const { name, execution: data } = Object(run) as NamedRun;
    if (typeof data !== "object" || data === null) return null;
    if (!known.has(data)) known.set(data, readExecution(data));
    const execution = known.get(data);
    return execution && execution.events.length > 0
      ? { name: String(name), staging: stagedFor(verdict, stagingOf(execution)) }
      : null;
  });
  return read.length > 0 && read.every((run) => run !== null) ? read : null;
}

export type Telling = { readonly caption: string | undefined; readonly failing: number | null };

/** The panels of runs that nobody has changed, and their story. */
export function toldRuns(runs: readonly StagedRun[], { caption, failing }: Telling) {
  const title = runs.length === 1 ? caption : null;
  const panels = runs.map((run) => ({ ...run, story: storyOf(run.staging, { title, failing }) }));
  return {
    panels,
    stagings: runs.map(({ staging }) => staging),
    story: sharedStory(panels, caption ?? null),
  };
}

import { sharedStory } from "@lightcone/diagrams/scene";
import { useMemo } from "react";
import { type StagedRun, type Telling, toldRuns } from "./read-runs.ts";
import type { Changes } from "./use-changes.ts";

/** The panels of a scene and their story, with the reader's changes and without them. */
export function useStory(
  originals: readonly StagedRun[],
  changed: Changes["changed"],
  { caption, failing }: Telling,
) {
  const unchanged = useMemo(() => toldRuns(originals, { caption, failing }), [originals, caption, failing]);
  return useMemo(() => {
    if (changed === null) return { ...unchanged, unchanged };
    const { panel, position } = changed;
    const { name } = unchanged.panels[panel]!;
    const panels = unchanged.panels.with(panel, { name, staging: position.staging, story: position.story });
    const stagings = panels.map((one) => one.staging);
    return { panels, stagings, story: sharedStory(panels, caption ?? null), unchanged };
  }, [unchanged, changed, caption]);
}

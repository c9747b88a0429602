/** All that an author's page adds to a lesson. */
export { CellSaving, SceneOutcome } from "./cell-saving.tsx";
export { SceneSaving } from "./scene-saving.tsx";
export { FollowFiles } from "./use-saver.ts";

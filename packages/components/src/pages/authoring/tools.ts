/** All that an author's page adds to a lesson or a lab. */
export { CellSaving, SceneOutcome } from "./cell-saving.tsx";
export { SceneSaving } from "./scene-saving.tsx";
export { FollowFiles } from "./follow-files.ts";

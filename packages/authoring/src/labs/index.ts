export { findLab } from "./find-lab.ts";
export { openStageJudge, type StageResult } from "./stage-judge.ts";
export { runTrials, trialsOf } from "./verify-lab.ts";

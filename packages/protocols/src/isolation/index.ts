export type { LevelName, Rules } from "./levels.ts";
export { type RandomOptions, type RandomRun, runRandom } from "./run-random.ts";
export { runSchedule, type ScheduleRun } from "./run-schedule.ts";

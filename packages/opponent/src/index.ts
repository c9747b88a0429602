/** Plays games by the rules of `game.ts`, without a page. It runs a cell's code, so in a browser it belongs in the sandbox. */
export { answerAttack } from "./opponent/answer.ts";
export { type Attack, attack, type Breach } from "./opponent/attack.ts";
export { neglectOf } from "./opponent/duty.ts";
export { type Survey, survey } from "./opponent/endings.ts";
export { answerEndlessTimers } from "./opponent/endless-timers.ts";
export { judgeScene } from "./opponent/judge-scene.ts";
export { answerReplay } from "./opponent/replay.ts";
export { answerReview, type Review, type ReviewQuestion } from "./opponent/review.ts";
export { follow } from "./opponent/script.ts";
export { tableFor } from "./opponent/table.ts";
export {
  answerLongDelays,
  type LongDelaysQuestion,
  type LongDelaysTrial,
} from "./opponent/try-long-delays.ts";

/** Plays games by the rules of `@lightcone/diagrams/game`, without a page. It runs a cell's code, so in a browser it belongs in the sandbox. */
export { answerAttack } from "./answer.ts";
export { type Attack, attack, type Breach } from "./attack.ts";
export { neglectOf } from "./duty.ts";
export { type Survey, survey } from "./endings.ts";
export { answerEndlessTimers } from "./endless-timers.ts";
export { judgeScene } from "./judge-scene.ts";
export { answerReplay } from "./replay.ts";
export { answerReview, type Review, type ReviewQuestion } from "./review.ts";
export { follow } from "./script.ts";
export { tableFor } from "./table.ts";
export { answerLongDelays, type LongDelaysQuestion, type LongDelaysTrial } from "./try-long-delays.ts";

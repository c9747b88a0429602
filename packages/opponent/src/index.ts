/** Plays games by the rules of `@lightcone/diagrams/game`, without a page. It runs a cell's code, so in a browser it belongs in the sandbox. */
export { answerAttack } from "./answer.ts";
export { type Attack, attack, type LocatedCounterexample } from "./attack.ts";
export { checkDuty } from "./duty.ts";
export { type Survey, surveyGame } from "./endings.ts";
export { answerEndlessTimers } from "./endless-timers.ts";
export { createGame } from "./game.ts";
export { judgeScene } from "./judge-scene.ts";
export { answerReplay } from "./replay.ts";
export { answerReview, type Review, type ReviewQuestion } from "./review.ts";
export { answerCases, type CasesQuestion, type CasesTrial } from "./scenarios/needless-cases.ts";
export { followScript } from "./script.ts";

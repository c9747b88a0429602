/** Plays games by the rules in `rules/`, without a page. It runs a cell's code, so in a browser it belongs in the sandbox. */
export { answerQuestion } from "./answer-question.ts";
export { attack } from "./attack.ts";
export { checkDuty } from "./duty.ts";
export { type Survey, surveyGame } from "./endings.ts";
export { createGame } from "./game.ts";
export { judgeScene } from "./judge-scene.ts";
export { followScript } from "./script.ts";

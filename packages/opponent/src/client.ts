/** What the page and `check` need to ask the opponent, and to read its answers. The search itself is not here, so pages load it only on demand. */
export type { Attack } from "./attack.ts";
export { doubtAbout, isFinished, movesWords, playsIn } from "./doubt.ts";
export type { AttackQuestion } from "./question.ts";
export { isReplayQuestion, readReplay, type ReplayQuestion } from "./replay-question.ts";
export { limitWords, type RunLimit } from "./run-limits.ts";
export { describeMoves, parseScript } from "./script-moves.ts";
export { scriptOf } from "./script-of.ts";
export {
  type Finding,
  type FoundPlay,
  isSameSetting,
  searchGame,
  type SearchProgress,
  type Survived,
} from "./search-game.ts";

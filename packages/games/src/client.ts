/** What the page and `check` need to ask the opponent, and to word its answers. The search itself is not here, so pages load it only on demand. */
export { countPlays, explainInconclusive, formatMoveCount, isFinished } from "./inconclusive.ts";
export { describeLimit, type RunLimit } from "@lightcone/opponent/run-limits";
export { describeMoves, parseScript } from "./script-moves.ts";
export {
  type FoundPlay,
  type GameSearchResult,
  isSameSetting,
  searchGame,
  type SearchProgress,
  type Survived,
} from "./search-game.ts";
export { writeScript } from "./write-script.ts";

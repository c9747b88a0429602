/** The rules by which a reader changes a scene: the possible moves, when they take effect, and the outcome. The page, the opponent and `check` share them. */
export type { StoredGoal } from "@lightcone/simulation/parts";
export type { Thing } from "./game/menus.ts";
export { messageMenu } from "./game/message-menu.ts";
export { buttonsAt, menuAt, pausesAt, type Offer, waitingIn } from "./game/offers.ts";
export {
  editsOf,
  goalOf,
  type Outcome,
  outcomeOf,
  type Position,
  positionOf,
  startOf,
} from "./game/position.ts";
export { translatedName } from "./game/translated-name.ts";
export { resumed } from "./game/resume.ts";
export { keepsModel, objectionTo, restingStep, turnsAfter } from "./game/timing.ts";
export type { Attack } from "./opponent/attack.ts";
export { doubtAbout, isFinished, movesWords, playsIn } from "./opponent/doubt.ts";
export type { AttackQuestion } from "./opponent/question.ts";
export { isReplayQuestion, readReplay, type ReplayQuestion } from "./opponent/replay-question.ts";
export { limitWords, type RunLimit } from "./opponent/run-limits.ts";
export { describeMoves, parseScript } from "./opponent/script-moves.ts";
export { scriptOf } from "./opponent/script-of.ts";
export {
  type Finding,
  type FoundPlay,
  isSameSetting,
  searchGame,
  type SearchProgress,
  type Survived,
} from "./opponent/search-game.ts";
export { movesIn, type Turn } from "./scene/story/change.ts";

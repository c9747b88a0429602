/** How a page asks the sandbox to repeat an attack against other code, and how it reads the answer. */
import { isBoolean, isInteger, isText, listOf, record } from "@lightcone/base";
import type { Turn } from "@lightcone/diagrams/game";
import { isTurn } from "./question.ts";

export type ReplayQuestion = {
  readonly kind: "replay";
  /** The index of the run, if several are side by side. */
  readonly run: number;
  /** The turns of a play against earlier code; null for the goal's solution. */
  readonly turns: readonly Turn[] | null;
};

export type Replay = {
  readonly isWon: boolean;
  readonly turns: readonly Turn[];
  readonly script: readonly string[];
  /** The moves that this code does not offer, in notation, such as the loss of a message that it no longer sends. */
  readonly skipped: readonly string[];
};

export const isReplayQuestion = (question: unknown): question is ReplayQuestion =>
  record({ run: isInteger, turns: (turns) => turns === null || listOf(isTurn)(turns) })(question);

const isReplay = record({
  isWon: isBoolean,
  turns: listOf(isTurn),
  script: listOf(isText),
  skipped: listOf(isText),
});

export const readReplay = ({
  type,
  data,
}: {
  readonly type: string;
  readonly data: unknown;
}): Replay | null => (type === "replay" && isReplay(data) ? (data as Replay) : null);

/** What the search and the page both read from turns. It loads no schema. */
import type { PictureEdit } from "./questions/changes.ts";

/** A turn without its name and words. */
export type PlainTurn = {
  readonly now: { readonly micros: number };
  readonly edits: readonly { readonly edit: PictureEdit }[];
  readonly until: number;
};

/** The turns that count as moves. */
export const movesIn = <One extends PlainTurn>(turns: readonly One[]): One[] =>
  turns.filter(({ edits }) => edits.length > 0);

/** The time from which a turn is part of the run. A fault on a message has no time of its own. */
export const effectOf = ({ now, edits }: PlainTurn): number =>
  edits.every(({ edit }) => "nth" in edit) ? now.micros : Math.floor(now.micros) + 1;

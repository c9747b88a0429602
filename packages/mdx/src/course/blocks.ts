/** What the page of a course asks of `lightcone dev` when its author saves code. The page names a block, never a path. */

/** The code of a cell, or the starter or the solution of an exercise or a lab. */
export type Block = {
  /** The slug of the lesson or the lab. */
  readonly lesson: string;
  readonly id: string;
  readonly part: "cell" | "start" | "solution";
};

/** Without `change`, it only reads the block. */
export type BlockRequest = Block & {
  /** The block gets the code `to`, but only if it still has the code `from`. */
  readonly change?: { readonly from: string; readonly to: string };
};

export type BlockAnswer =
  | {
      /** After a conflict, the file is as it was. */
      readonly kind: "done" | "conflict";
      /** The code that the block has now. */
      readonly source: string;
      /** Its file and line, as messages name them. */
      readonly place: string;
    }
  | { readonly kind: "refused"; readonly reason: string };

import type { ForkQuestion, OpenQuestion, RunAddress, SeedsQuestion } from "@lightcone/diagrams/executions";
import type { PictureFaults } from "@lightcone/lessons/notebook";
import { createContext } from "react";
import type { CellSource, Shown } from "../result.ts";

/**
 * The cell that shows a picture, and all cells of its page, so that an event can link to its code. Null outside a
 * notebook.
 */
export const ShownByContext = createContext<{
  readonly cell: string;
  readonly cells: () => readonly CellSource[];
} | null>(null);

/**
 * Asks the run of a picture what would have happened after some changes or with other seeds. Never rejects: the answer says what went
 * wrong.
 */
export type AskRun = (
  question: (ForkQuestion | SeedsQuestion | OpenQuestion) & { readonly of?: RunAddress },
) => Promise<Shown>;

/** Connects a picture with its run; null if only the picture exists. */
export const AskRunContext = createContext<AskRun | null>(null);

/** Asks about a picture of a cell, by its index, starting at 0. */
export type AskPicture = (shown: number, question: unknown) => Promise<Shown>;

export const AskPictureContext = createContext<AskPicture | null>(null);

/** The index of a picture among those of its cell, starting at 0. */
export const PictureIndexContext = createContext(0);

/** Keeps the faults that the reader adds under "Break it". Null on a page that forgets them. */
export const KeptFaultsContext = createContext<{
  get(cell: string, picture: number): PictureFaults | undefined;
  set(cell: string, picture: number, faults: PictureFaults | null): void;
} | null>(null);

/** Whether the picture shows a run that the cell's code does not name, such as one seed of a sweep. */
export const IsInnerRunContext = createContext(false);

/** The place of a run among those that its scene shows side by side, and whether it was changed there. */
export const PanelContext = createContext({ panel: 0, wasChanged: false });

/** Whether the picture explains the exception that ended its cell. */
export const IsOfErrorContext = createContext(false);

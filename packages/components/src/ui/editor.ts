import type { Place } from "@lightcone/cells/patterns";
import type { EntryPoints } from "@lightcone/session/entry-points/entry-points";
import type { CellSource } from "@lightcone/session/result";

/** An error that a run found in a source. Line and column start at 1. */
export type Mark = {
  readonly line: number;
  readonly column: number | null;
  readonly message: string;
  /** The line has only made a call in the run of a failed check, and may be right. It gets no band, so that steps still show. */
  readonly isCall?: true;
};

/** The lines that the step of a scene has run, and the words that name its node. */
export type StepMark = { readonly line: number; readonly lastLine: number; readonly label: string };

/** A place that an editor should show and mark, up to `lastLine`. Without the focus, the cursor stays where it is. */
export type WantedPlace = Place & {
  readonly takesFocus: boolean;
  readonly lastLine?: number;
  /** Whether the first line after the folded imports is wanted instead. */
  readonly skipsImports?: boolean;
};

/** An index in the text, and the distance of its line from the top of the window, in pixels. */
export type Cursor = { readonly offset: number; readonly top: number };

/** An error of the compiler, with its number. */
export type TypeProblem = Place & { readonly code: number; readonly message: string };

/** Selects the element that takes the keys, in Monaco and in the light editor. */
export const editorField = ".lc-editor :is(textarea, [contenteditable])";

/** An editor on the page. */
export type Editor = {
  /** Replaces the text without calling `onChange`. */
  setValue(source: string): void;
  /** Hides the first lines, and moves the cursor out of them. They stay in the text, and keep their numbers. */
  fold(lines: number): void;
  /** Replaces all marks. */
  mark(marks: readonly Mark[]): void;
  /** Marks the code of a step. The editor may scroll to it, but the page does not. */
  markStep(mark: StepMark | null): void;
  /** Scrolls to a line and highlights it until the next edit. Null removes the highlight. */
  reveal(place: WantedPlace | null): void;
  /** Takes the focus. A given cursor keeps its place on the screen. */
  focus(cursor?: Cursor): void;
  /** Types a text at the cursor, while the editor has the focus. */
  type(text: string): void;
  dispose(): void;
};

/** All cells of the lesson, which an editor needs to check types. */
export type Project = {
  readonly slug: string;
  /** In a lesson, suggestions come only after a dot or on request. */
  readonly isLesson?: boolean;
  /** The packages that cells may import. */
  readonly entryPoints: EntryPoints;
  /** All cells with their current code, in order, and with the lesson's code if the reader may have changed them. */
  cells(): readonly (CellSource & { readonly original?: string | undefined })[];
  /** Files that cells may import. Their ids are their paths. */
  readonly files?: readonly CellSource[];
  /** Imports that count for types and hints, although no cell has them. */
  readonly implied?: readonly CellSource[];
  /** Calls back after every change; returns a function that ends this. */
  subscribe(listener: () => void): () => void;
  /** Opens the editor of a cell at a place. */
  openCell(cell: string, place: Place): void;
  /** Changes the code of a cell, as if the reader had typed it. */
  edit(cell: string, source: string): void;
  /** Shows source code of a package or of TypeScript, read only. */
  showSource(path: string, line: number, text: string): void;
};

export type EditorOptions = {
  readonly cell: string;
  readonly source: string;
  /** The accessible name. */
  readonly label: string;
  /** Screen readers pronounce the name in this language, although the editor's menus are English. */
  readonly labelLanguage?: string | undefined;
  /** The id of the element that explains how to leave the editor by keyboard. */
  readonly describedBy: string;
  readonly project: Project;
  /** Whether the editor has the height of its element, and not that of its text. */
  readonly fillsPane?: boolean;
  /** Only the light editor calls this. Monaco can change several cells at once, and so calls `project.edit`. */
  onChange(source: string, inputType: string): void;
  /** The cursor or the selection has reached the folded lines, which must now be shown. */
  onEnterFold?(): void;
  onBlur(): void;
  /** The reader pressed Escape and nothing in the editor used it. */
  onLeave(): void;
};

/** The reader's place in an editor, so that another editor can go on from there. */
export type View = {
  /** The two ends of the selection, as indexes in the text. */
  readonly anchor: number;
  readonly caret: number;
  readonly hasFocus: boolean;
  /** A visible line, and its distance in pixels from the top of the editor. Two editors may wrap other lines differently. */
  readonly line: number;
  readonly top: number;
  readonly scrollLeft: number;
  readonly highlighted: WantedPlace | null;
};

export type EditorKind<Own extends Editor = Editor> = {
  /** Explains how to leave the editor by keyboard. */
  readonly leaving: EditorHint;
  mount(element: HTMLElement, options: EditorOptions): Own;
};

/** The message to show beside a line: only its first sentence as plain text, since the whole message is under the code. */
export const inlineText = ({ message }: Mark): string => {
  const [sentence = ""] = message.split(/\n|(?<=\.) (?=[A-Z`])/);
  const first = sentence.replace(/`([^`]+)`/g, "$1");
  return first.length <= mostLetters ? first : `${first.slice(0, mostLetters - 1)}…`;
};

const mostLetters = 140;

/** The length of a marked line, in characters: the message is shown after it. */
export const columnsOf = (source: string, { line }: Mark): number =>
  source.split("\n")[line - 1]?.replaceAll("\t", "  ").length ?? 0;

/** The key of the message below an editor. */
export type EditorHint =
  | "editorLoading"
  | "typesLoading"
  | "typesFailed"
  | "editorIncomplete"
  | "leaveLightEditor"
  | "leaveEditor"
  | "leaveEditorOnMac";

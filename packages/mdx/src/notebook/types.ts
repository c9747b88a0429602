/** A reader's notebook. Its file is a strict subset of `lesson.mdx`. */
import type { LessonCell, LessonInput } from "../model/ir.ts";
import type { Loaded } from "../diagnostics/problem.ts";

/** Markdown, with the elements that a notebook allows. */
export type TextBlock = { readonly kind: "text"; readonly source: string };

export type CodeBlock = { readonly kind: "code" } & Omit<LessonCell, "position">;

export type InputBlock = { readonly kind: "input"; readonly input: WithoutPlace<LessonInput> };

type WithoutPlace<Input> = Input extends unknown ? Omit<Input, "position" | "cell"> : never;

export type Block = TextBlock | CodeBlock | InputBlock;

export type NotebookDocument = {
  readonly title: string;
  /** The front matter of a lesson needs a summary and objectives. Without them, the file gets placeholders. */
  readonly summary?: string;
  readonly objectives?: readonly string[];
  readonly blocks: readonly Block[];
};

/** The faults that a reader added to a picture. */
export type PictureFaults = {
  readonly cell: string;
  /** The picture's index among those of its cell, starting at 0. */
  readonly picture: number;
  /** The index of the changed run among those side by side. Without it, that is the first one with the fingerprint `of`. */
  readonly run?: number | undefined;
  /** Each fault follows the event `at`; `words` describe it. The sandbox checks `edit`. */
  readonly edits: readonly { readonly at: number; readonly edit: unknown; readonly words: string }[];
  /** The assumptions of the model that the reader gave up. */
  readonly without: readonly string[];
  /** The fingerprints of the original run and of the changed run. */
  readonly of: string;
  readonly fingerprint: string;
};

/** What a share link contains. */
export type SharedNotebook = {
  readonly notebook: NotebookDocument;
  /** The release of the library that ran the cells. */
  readonly release: string;
  /** The fingerprint of each cell's output, by the cell's id. Cells that had not run are missing. */
  readonly fingerprints: Readonly<Record<string, string>>;
  readonly faults: readonly PictureFaults[];
};

/** A value that was read, or the problems that keep it from being read. */
export type Read<T> = Loaded<T>;

/** A part of a text block. `tag` is an HTML tag in lower case, one of the notebook's elements, or `Formula`. */
export type TextNode =
  | string
  | {
      readonly tag: string;
      readonly props: Readonly<Record<string, string | number | boolean>>;
      readonly children: readonly TextNode[];
    };

export type DecodedLink =
  | { readonly ok: true; readonly value: SharedNotebook }
  | { readonly ok: false; readonly message: string };

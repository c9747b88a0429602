import type { Words } from "../../text/markdown-marks.ts";

/** A Markdown or MDX file that a lesson imports. `file` is its name in messages. */
export type SharedPart = { readonly file: string; readonly text: string };

/** The files that a lesson and its parts may import, by `importKey`, or the reasons why they cannot. */
export type SharedParts = Readonly<Record<string, SharedPart | Words>>;

/** `importer` is a file's name in messages, and `source` the path as that file has it. */
export const importKey = (importer: string, source: string): string => `${importer} ${source}`;

export const isSharedPart = (source: string): boolean => /^\.\.?\/.*\.(?:mdx?|markdown)$/i.test(source);

/** A lesson may have this many uses of parts, including those in other parts. */
export const mostUses = 200;

export const textsByFile = (parts: SharedParts = {}): Map<string, string> =>
  new Map(Object.values(parts).flatMap((part) => ("text" in part ? [[part.file, part.text] as const] : [])));

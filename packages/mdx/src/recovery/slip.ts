import type { Words } from "../text/markdown-marks.ts";
import type { Range } from "../markdown/private-text.ts";
import type { Position } from "../model/ir.ts";

/** A mistake in the syntax of a text. Any other problem in its range follows from it. */
export type Slip = Range & {
  readonly reports: readonly (Words & { readonly offset: number })[];
  /** Valid MDX that replaces the range. It has the same length and line breaks, so no position changes. */
  readonly text: string;
  /** Present if the range had definitions that the rest of the lesson may use. */
  readonly loses?: "cell" | "module" | "attributes";
};

/** This character means nothing in Markdown, and the anchor of a heading omits it. */
export const filler = "%";

export const blank = (text: string): string => text.replace(/[^\n]/g, " ");

/** Converts between the offsets and the positions of a text. */
export function lineIndex(text: string) {
  const starts = [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
  return {
    toOffset: ({ line, column }: Position): number => (starts[line - 1] ?? text.length + 1) + column - 1,
    toPosition(offset: number): Position {
      const index = starts.findLastIndex((start) => start <= offset);
      return { line: index + 1, column: offset - starts[index]! + 1 };
    },
  };
}

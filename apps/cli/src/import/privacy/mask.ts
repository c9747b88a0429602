/** Lets a search skip the code of a note. The results keep the length and the lines of the text, so offsets apply to both. */
import { findFencedBlocks, mapMarkdown } from "@lightcone/base";

const blank = (text: string) => text.replace(/[^\n]/g, "\0");

/** The directives of MyST and some plugins have text in their fences. */
const containsText =
  /^(?:\{(?!code|literalinclude|math|mermaid|r\b|python|julia|bash|sql|ojs|\.|=(?!html))|ad-|mdx-code-block)/;

const spanOrComment = /`[^`\n]+`|<!--[^]*?(?:-->|(?![^]))/;

/**
 * Tools disagree about a fence that is never closed or badly indented, so the text after it may still have hidden parts.
 * A block is therefore masked only if it stays the same when lists, quotations and indentation are ignored.
 */
export function maskCode(text: string): string {
  const flat = text.replace(/^(?:[ \t>]|(?:[-*+]|\d+[.)])[ \t])+/gm, (markers) => " ".repeat(markers.length));
  const flatEnds = new Map(
    findFencedBlocks(flat, { skip: spanOrComment }).map(({ start, end }) => [start, end]),
  );
  let hasStrayFence = false;
  return mapMarkdown(text, {
    dialect: "markdown",
    skip: spanOrComment,
    prose: (source) => source.replace(/(?<!`)(`{1,3})[^`\n]+\1(?!`)/g, blank),
    block(source, block) {
      if (hasStrayFence || !block.isClosed || flatEnds.get(block.start) !== block.end) return source;
      if (!containsText.test(block.info.trim())) return blank(source);
      const start = source.indexOf("\n");
      const end = source.lastIndexOf("\n");
      // The end of an inner block has closed the directive, so the directive's own end opens a block.
      hasStrayFence = findFencedBlocks(source.slice(start, end)).some(
        ({ isClosed, marker }) => !isClosed && marker.startsWith(block.marker),
      );
      return blank(source.slice(0, start)) + maskCode(source.slice(start, end)) + blank(source.slice(end));
    },
  });
}

export const maskComments = (text: string): string => text.replace(/<!--[^]*?(?:-->|$)/g, blank);

/** A part that the original does not show, from `start` up to `end`. */
export type Cut = { readonly start: number; readonly end: number; readonly kind: string };

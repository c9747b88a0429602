/**
 * Reads a text that is known to be broken as its author probably meant it. Its guesses choose only the messages: the strict parser
 * alone decides whether a lesson is valid.
 */
import { without } from "../markdown/private-text.ts";
import type { Tree } from "../model/tree.ts";
import { findOpenBlocks } from "./open-blocks.ts";
import { pairTags } from "./pair-tags.ts";
import type { Slip } from "./slip.ts";
import { parseTolerantly } from "./tolerant-parser.ts";
import { readUnreadable } from "./unreadable.ts";

/** The usual number is two, however many slips a text has. Only a slip inside another one needs more. */
const maxPasses = 6;

/** `text` is the one from which the tree was parsed. */
type Recovered = { readonly tree: Tree; readonly text: string; readonly slips: readonly Slip[] };

/** Null if the syntax has no mistakes, or if the text is too confused for a guess. */
export function recover(written: string, isValidMdx: boolean): Recovered | null {
  const slips = findOpenBlocks(written);
  if (isValidMdx && slips.length === 0) return null;
  let text = without(written, slips);
  for (let pass = 0; pass < maxPasses; pass++) {
    const parsed = parseTolerantly(text);
    if (parsed === null) return null;
    const { tree, failures } = parsed;
    if (failures.size === 0) {
      slips.push(...pairTags(tree, text, findErasedTags(written, slips)));
      return slips.some(({ reports }) => reports.length > 0) ? { tree, text, slips } : null;
    }
    const found: Slip[] = [];
    for (const [start, reason] of [...failures].sort(([a], [b]) => a - b))
      if (start >= (found.at(-1)?.end ?? 0)) found.push(readUnreadable(text, start, reason));
    text = without(text, found);
    slips.push(...found);
  }
  return null;
}

const findErasedTags = (written: string, slips: readonly Slip[]) =>
  slips.flatMap(({ start, text }) => {
    const head = /^<\/?[\w-]+/.exec(written.slice(start))?.[0];
    return head === undefined || text.startsWith("<") ? [] : { head, offset: start };
  });

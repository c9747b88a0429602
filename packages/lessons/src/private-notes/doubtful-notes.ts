/**
 * Text that its author probably meant as private notes: `<Notes>` and `<aside class="notes">` from other tools, and elements with an
 * unknown value of `data-slide`. The lesson leaves it out, with a warning.
 */
import type { Range, Replacement } from "../markdown/private-text.ts";
import { beginsLine, lineBreaksOf } from "../markdown/tags.ts";
import { isPublicValue, type Mistake, published } from "./slide-marks.ts";
import type { WrittenElement } from "./written-elements.ts";

export const mayHaveDoubtfulNotes = (text: string): boolean =>
  /<(?:notes|aside)\b/i.test(text) && /notes/i.test(text);

/** `elements` are in the order of `prose`. `isPrivate` tells whether an offset is in correctly marked notes. */
export function findDoubtfulNotes(
  elements: readonly WrittenElement[],
  { prose, isMdx, isPrivate }: { prose: string; isMdx: boolean; isPrivate: (offset: number) => boolean },
) {
  const omitted: Replacement[] = [];
  const mistakes: Mistake[] = [];
  const warnings: Mistake[] = [];
  const omittedNames = new Set<string>();
  const isLeftOut = (offset: number) => isPrivate(offset) || offset < (omitted.at(-1)?.end ?? 0);
  // In MDX, which a `.md` file can be too, `Notes` is the author's own component, or an unknown element.
  const mayBeComponent = isMdx || /^(?:import [^"'\n]*|export \w+ )\bNotes\b/m.test(prose);

  for (const element of elements) {
    const { name, start, end, lacks } = element;
    if (isLeftOut(start) && isLeftOut(end - 1)) continue;
    if (lacks === "start") {
      if (omittedNames.has(name.toLowerCase())) mistakes.push(unclearEnd(start, `</${name}>`));
      continue;
    }
    const isNotesTag = !mayBeComponent && name.toLowerCase() === "notes";
    const isMention = lacks === "end" && !beginsLine(prose, start); // as in `List<Notes>`
    const mark = isNotesTag && name === "Notes" && !isMention ? "<Notes>" : doubtfulMark(element, isMdx);
    if (mark === null) {
      if (isNotesTag && !/\w/.test(prose.charAt(start - 1))) warnings.push(published(start, `<${name}>`));
    } else if (lacks === "end" || isLeftOut(start) || isPrivate(end - 1)) {
      mistakes.push(unclearEnd(start, mark));
    } else {
      omitted.push({ start, end, text: (element.isExpression ? "<></>" : "") + emptyLines(prose, element) });
      omittedNames.add(name.toLowerCase());
      warnings.push(leftOut(start, mark));
    }
  }
  return { omitted, mistakes, warnings };
}

/** The attribute that makes an element doubtful, as a message shows it. */
function doubtfulMark({ name: tag, attributes }: WrittenElement, isMdx: boolean): string | null {
  for (const { name, value } of attributes) {
    if (value === null) continue;
    if (/^data-slide$/i.test(name) && !isPublicValue(value, isMdx))
      return `data-slide="${value.slice(0, 40).replace(/\s+/g, " ")}"`;
    if (
      /^(?:aside|ASIDE)$/.test(tag) &&
      /^class(?:Name)?$/i.test(name) &&
      /(?<![\w-])notes(?![\w-])/i.test(value)
    )
      return `<aside ${name}="notes">`;
  }
  return null;
}

/** The lines of a range without their text. A quotation around them continues. */
function emptyLines(text: string, { start, end }: Range): string {
  const breaks = lineBreaksOf(text.slice(start, end));
  if (breaks === "") return "";
  const [margin] = /^[ \t>]{0,80}/.exec(text.slice(text.lastIndexOf("\n", start) + 1, start))!;
  return `\n${margin}`.repeat(breaks.length);
}

const leftOut = (at: number, mark: string): Mistake => ({
  at,
  message: `\`${mark}\` may mark private notes, so the site leaves out this element and its content`,
  hint: 'Write `<div data-slide="notes">` for private notes. For public text, remove the mark, or write `data-slide`, `data-slide="only"` or `data-slide="skip"`.',
});

const unclearEnd = (at: number, mark: string): Mistake => ({
  at,
  message: `\`${mark}\` may mark private notes, but it is unclear where they end`,
  hint: 'Give each element one end tag. For private notes, write `<div data-slide="notes">` and `</div>`.',
});

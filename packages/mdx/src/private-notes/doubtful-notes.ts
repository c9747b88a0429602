/**
 * Text that its author probably meant as private notes: `<Notes>`, `class="notes"` and `::: notes` from other tools, and elements with an
 * unknown value of `data-slide`. The lesson leaves it out, with a warning.
 */
import type { Range, Replacement } from "../markdown/private-text.ts";
import { beginsLine, lineBreaksOf } from "../markdown/tags.ts";
import { doubtAbout, isPublicValue, type Mistake, notesName, published } from "./slide-marks.ts";
import type { WrittenElement } from "./written-elements.ts";

/** A name for notes in a tag, a class or another attribute. Most texts have none, and need no second parse. */
export const mayHaveDoubtfulNotes = (text: string): boolean =>
  /(?:<|=\W{0,3}|class\w*\s*=[^<>]{0,500}?)(?:notes|private)\b|(?:notes|private)\s*=|(?:speaker|presenter|lecturer|private|slide)[-_]?note/i.test(
    text,
  );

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
  const mayBeComponent = (name: string) =>
    /^[A-Z]/.test(name) &&
    (isMdx || new RegExp(`^(?:import [^"'\\n]*|export \\w+ )\\b${name}\\b`, "m").test(prose));

  for (const element of elements) {
    const { name, start, end, lacks } = element;
    if (isLeftOut(start) && isLeftOut(end - 1)) continue;
    if (lacks === "start") {
      if (omittedNames.has(name.toLowerCase())) mistakes.push(unclearEnd(start, `</${name}>`));
      continue;
    }
    const isNotesTag = notesName.test(name) && !mayBeComponent(name);
    const isMention = lacks === "end" && !beginsLine(prose, start); // as in `List<Notes>`
    const mark = isNotesTag && !isMention ? `<${name}>` : doubtfulMark(element, isMdx);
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

/** The attribute or the mark that makes an element doubtful, as a message shows it. */
function doubtfulMark({ name: tag, attributes, isForeign }: WrittenElement, isMdx: boolean): string | null {
  if (isForeign) return shorten(tag);
  const isHtml = !isMdx || /^[a-z]/.test(tag);
  for (const { name, value } of attributes) {
    if (value === null) continue;
    if (/^data-slide$/i.test(name) && !isPublicValue(value, isMdx)) return `data-slide="${shorten(value)}"`;
    if (!isHtml) continue;
    const classes = /^class(?:Name)?$/i.test(name) ? (value.match(/[\w-]+/g) ?? []) : [];
    const ofNotes = classes.find((each) => notesName.test(each));
    if (ofNotes !== undefined) return `<${tag} ${name}="${ofNotes}">`;
    if (doubtAbout({ tag: tag.toLowerCase(), name, value }) === "warning") return `<${tag} ${name}>`;
  }
  return null;
}

const shorten = (text: string) => text.slice(0, 40).replace(/\s+/g, " ");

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
  hint: 'End it exactly once, or write `\\` before a mark that is only text. For private notes, write `<div data-slide="notes">` and `</div>`.',
});

/** Removes the parts of a note that its own tool hides. This comes before all else, so that not even a title is taken from them. */
import { hiddenElements } from "./hidden-html.ts";
import { hiddenInLatex } from "./hidden-latex.ts";
import { type Cut, maskCode, maskComments } from "./mask.ts";
import { type Deck, hiddenInSlides } from "./slides.ts";

export type Removed = { readonly source: string; readonly kind: string };

export type Visible = {
  readonly text: string;
  readonly removed: readonly Removed[];
  /** The reasons to think that the text still has a hidden part. Each continues "a draft, because". */
  readonly doubts: readonly string[];
};

/** The markers of scripts that make a student's version from the instructor's. */
const scriptMarker =
  /\b(?:BEGIN|START)[ _-](?:SOLUTIONS?|ANSWERS?|HIDDEN|PRIVATE|INSTRUCTOR|TEACHER)\b|<!--\s*[#@]?(?:(?:begin|start)[\s:_-]*(?:solution|answer|hidden|private|instructor|teacher)|(?:solution|answer|hidden|private|instructor|teacher)s?[\s:_-]*(?:begin|start)|[Ee]nd-?if\b|\/(?:solution|answer|hidden|private))/;

/** `deck` is null for a text that cannot be slides. */
export function withoutHiddenParts(
  text: string,
  deck: Deck | null,
  hiddenSelectors: readonly string[],
): Visible {
  const withComments = maskCode(text);
  const prose = maskComments(withComments);
  const inSlides = deck === null ? { cuts: [], doubts: [] } : hiddenInSlides(withComments, deck);
  const inLatex = hiddenInLatex(prose);
  const visible = applyCuts(text, [
    ...inSlides.cuts,
    ...inLatex.cuts,
    ...hiddenElements(prose, hiddenSelectors),
  ]);
  const [marker] =
    scriptMarker.exec(visible.text) ??
    new RegExp(`(?=<)(?:${scriptMarker.source})`, "i").exec(visible.text) ??
    [];
  const inScripts = marker === undefined ? [] : [`a script may remove the part at "${marker}"`];
  return { ...visible, doubts: [...inSlides.doubts, ...inLatex.doubts, ...inScripts] };
}

/** Cuts may overlap. One without a kind removes only markup. */
export function applyCuts(text: string, cuts: readonly Cut[]): Pick<Visible, "text" | "removed"> {
  const removed: Removed[] = [];
  let result = "";
  let from = 0;
  for (const { start, end, kind } of cuts.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    if (end <= from) continue;
    const source = text.slice(start, end);
    if (kind !== "") removed.push({ source, kind });
    result += text.slice(from, Math.max(from, start)) + (source.endsWith("\n") ? "\n" : "");
    from = end;
  }
  return { text: result + text.slice(from), removed };
}

import { cutText, withIsolatesClosed, withIsolatesPerLine } from "@lightcone/base";
import { graphemesOf } from "../words/graphemes.ts";
import { outsideNumbers } from "../words/whole-numbers.ts";

/** Font sizes in a drawing (pixels). The layout reserves space for them and the style sheet sets them. */
export const typeSize = { name: 13, label: 11, tick: 10.5 } as const;

export type TypeSize = keyof typeof typeSize;

/**
 * The approximate width of a text in pixels. A pure function cannot measure a font, so this uses a table for common
 * sans-serif fonts. The values are generous, because a label that is narrower than its space does no harm.
 */
export function textWidth(text: string, size: TypeSize): number {
  let ems = 0;
  for (const character of graphemesOf(text.replace(greekSymbol, "∑"))) ems += advance(character);
  return ems * typeSize[size];
}

/** The share of `textWidth` that a text really fills in the fonts of the site. */
export const FILLED_SHARE = 0.86;

/** Chinese, Japanese, Korean and full-width forms, which are square in every font. */
const wide =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe4f\uff01-\uff60\uffe0-\uffe6\u{20000}-\u{3ffff}]/u;
const emoji = /\p{Emoji_Presentation}|\ufe0f/u;

/** A Greek letter without another one beside it is a mathematical symbol, and gets the room of one. */
const greekSymbol = /(?<!\p{sc=Greek})\p{sc=Greek}(?!\p{sc=Greek})/gu;

/** The real widths of other scripts in ems, for bold type. The first pattern that matches decides. */
const scriptWidths: readonly (readonly [RegExp, number])[] = [
  [/^[\p{M}\p{Cf}]/u, 0],
  [emoji, 1.25],
  [wide, 1],
  [/[ЖМФШЩЫЮЉЊ]/, 1.02],
  [/[жмфшщыюљњ]/, 0.9],
  [/(?=\p{Lu})[\p{sc=Cyrillic}\p{sc=Greek}\p{sc=Latin}]/u, 0.72],
  [/[\p{sc=Cyrillic}\p{sc=Greek}\p{sc=Latin}\p{sc=Hebrew}]/u, 0.62],
  [/[\p{sc=Arabic}\p{sc=Thai}]/u, 0.58],
  [/[\uff61-\uff9f]/, 0.55],
];

function advance(character: string): number {
  if (/[iljtfI.,:;'|!()[\] ]/.test(character)) return 0.34;
  if (/[mwMW@%]/.test(character)) return 0.92;
  if (/[A-Z&]/.test(character)) return 0.7;
  if (/[\u0020-\u024f“”‘’]/u.test(character)) return 0.6;
  const ems = scriptWidths.find(([script]) => script.test(character))?.[1];
  return ems === undefined ? 1.05 : ems / FILLED_SHARE;
}

/**
 * Shortens a text with an ellipsis to fit a width; empty if nothing fits. A number at the end is kept, because it
 * distinguishes "stock 1" from "stock 2".
 */
export function shortened(text: string, width: number, size: TypeSize): string {
  if (textWidth(text, size) <= width) return text;
  const number = /(?<=\D)(?<![\d…]e[+-]|\d[.,]|\s[-−])\d{1,2}\u2069*$/.exec(text)?.[0] ?? "";
  const characters = graphemesOf(text.slice(0, text.length - number.length));
  for (let kept = characters.length - 1; kept > 0; kept--) {
    const cut = outsideNumbers(text, characters.slice(0, kept).join("").length);
    const shorter = cutText(text, text.slice(0, cut).trimEnd().length) + number;
    if (textWidth(shorter, size) <= width) return withIsolatesClosed(shorter);
  }
  return "";
}

/**
 * Breaks a text into lines of at most this width, at spaces and within scripts that have none. A single long word can be wider, and
 * so can the last of `most` lines.
 */
export function wrap(text: string, width: number, size: TypeSize, most = Infinity): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    for (const [place, piece] of piecesOf(word).entries()) {
      const space = place === 0 ? " " : "";
      const longer = (lines.at(-1) ?? "") + space + piece;
      const overflows = lines.length < most && textWidth(longer, size) > width;
      if (lines.length === 0 || overflows) lines.push(piece);
      else lines[lines.length - 1] = longer;
    }
  }
  return withIsolatesPerLine(lines);
}

const unspaced = new RegExp(
  `${wide.source}|${emoji.source}|[\\p{sc=Thai}\\p{sc=Lao}\\p{sc=Khmer}\\p{sc=Myanmar}]`,
  "u",
);
const neverFirst = /[\p{Pe}\p{Pf}\p{Term}…・ー々ぁぃぅぇぉっゃゅょァィゥェォッャュョ\u2069]/u;
const neverLast = /[\p{Ps}\p{Pi}เแโใไ\u2066\u2067]/u;

/** The parts of a word between which a line may end. */
function piecesOf(word: string): readonly string[] {
  if (!unspaced.test(word)) return [word];
  const pieces: string[] = [];
  let previous = "";
  for (const character of graphemesOf(word)) {
    const mayBreak =
      unspaced.test(previous + character) && !neverLast.test(previous) && !neverFirst.test(character);
    if (previous === "" || mayBreak) pieces.push(character);
    else pieces[pieces.length - 1] += character;
    previous = character;
  }
  return pieces;
}

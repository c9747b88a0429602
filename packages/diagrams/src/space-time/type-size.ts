import { cutText } from "@lightcone/base";

/** Font sizes in a drawing (pixels). The layout reserves space for them and the style sheet sets them. */
export const typeSize = { name: 13, label: 11, tick: 10.5 } as const;

export type TypeSize = keyof typeof typeSize;

/**
 * The approximate width of a text in pixels. A pure function cannot measure a font, so this uses a table for common
 * sans-serif fonts. The values are generous, because a label that is narrower than its space does no harm.
 */
export function textWidth(text: string, size: TypeSize): number {
  let ems = 0;
  for (const character of text) ems += advance(character);
  return ems * typeSize[size];
}

function advance(character: string): number {
  if (/[iljtfI.,:;'|!()[\] ]/.test(character)) return 0.34;
  if (/[mwMW@%]/.test(character)) return 0.92;
  if (/[A-Z&]/.test(character)) return 0.7;
  if (/[\u0020-\u024f“”‘’]/u.test(character)) return 0.6;
  return /\p{M}/u.test(character) ? 0 : 1.05;
}

/**
 * Shortens a text with an ellipsis to fit a width; empty if nothing fits. A number at the end is kept, because it
 * distinguishes "stock 1" from "stock 2".
 */
export function shortened(text: string, width: number, size: TypeSize): string {
  if (textWidth(text, size) <= width) return text;
  const number = /(?<=\D)(?<![\d…]e[+-])\d{1,2}$/.exec(text)?.[0] ?? "";
  const characters = [...text.slice(0, text.length - number.length)];
  for (let kept = characters.length - 1; kept > 0; kept--) {
    const shorter = cutText(text, characters.slice(0, kept).join("").trimEnd().length) + number;
    if (textWidth(shorter, size) <= width) return shorter;
  }
  return "";
}

/** Breaks a text into lines of at most this width at spaces. A single long word can be wider. */
export function wrap(text: string, width: number, size: TypeSize): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const longer = `${lines.at(-1) ?? ""} ${word}`;
    if (lines.length === 0 || textWidth(longer, size) > width) lines.push(word);
    else lines[lines.length - 1] = longer;
  }
  return lines;
}

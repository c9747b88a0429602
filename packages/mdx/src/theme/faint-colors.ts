/** Finds the colors of a theme that make text hard to read, and the nearest ones that do not. */
import { palettes } from "./code-colors.ts";
import { completeColors, contrast, extremes, shades } from "./colors.ts";
import type { ChosenColors, ColorName, Scheme } from "./colors.ts";

/** Level AA for normal text (WCAG 2.2, 1.4.3). */
const leastContrast = 4.5;

const backgrounds: readonly ColorName[] = ["paper", "codePaper", "accentWash"];
const texts: readonly ColorName[] = ["ink", "inkSoft", "accent", "danger", "ok", "warn"];

/** `name` is the color that the author should change. */
type Pair = { readonly name: ColorName; readonly other: string; readonly ratio: number };

/** One complaint for each chosen color that has too little contrast. */
export function faintColors(chosen: ChosenColors, scheme: Scheme) {
  const pairs = faintPairs(chosen, scheme);
  const firsts = pairs.filter((pair) => pair === pairs.find(({ name }) => name === pair.name));
  return firsts.map(({ name, other, ratio }) => {
    const target = extremes[scheme][texts.includes(name) ? "text" : "background"];
    const better = shades(completeColors(chosen, scheme)[name], target).find((shade) => {
      const changed = { ...chosen, [scheme]: { ...chosen[scheme], [name]: shade } };
      return faintPairs(changed, scheme).every((pair) => pair.name !== name);
    });
    const shown = (Math.floor(ratio * 10) / 10).toFixed(1);
    return {
      name,
      message: `the contrast of \`colors.${scheme}.${name}\` with ${other} is ${shown}, and readers need ${leastContrast}`,
      hint: `Choose a ${target === "#000000" ? "darker" : "lighter"} color, such as \`${better ?? target}\`.`,
    };
  });
}

function faintPairs(chosen: ChosenColors, scheme: Scheme): readonly Pair[] {
  const colors = completeColors(chosen, scheme);
  const isChosen = (name: ColorName) => name in chosen[scheme];
  /** A background that is not chosen follows from `paper`, or else from `accent`. */
  const origin = (name: ColorName) => [name, "paper" as const].find(isChosen) ?? "accent";
  const pair = (text: ColorName, background: ColorName): Pair => {
    const [name, other] = isChosen(text) ? [text, background] : [origin(background), text];
    const ratio = contrast(colors[text], colors[background]);
    return { name, other: `\`${other}\` (${colors[other]})`, ratio };
  };
  const withCode = (["paper", "codePaper"] as const).map((background) => ({
    name: origin(background),
    other: "the colors of code",
    ratio: Math.min(...Object.values(palettes[scheme]).map((color) => contrast(color, colors[background]))),
  }));
  // Only the first group with a faint pair counts, because the later ones would follow from it.
  const groups = [
    withCode,
    texts.flatMap((text) => backgrounds.map((background) => pair(text, background))),
    [pair("accentInk", "accent")],
  ];
  const faint = groups.map((group) => group.filter(({ ratio }) => ratio < leastContrast));
  return faint.find((group) => group.length > 0) ?? [];
}

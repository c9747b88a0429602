import { standardColors, type Theme, type ThemeFont } from "@lightcone/mdx/load";
import { assetAddress } from "./assets.ts";

/** The variable of each font, and the fonts for characters that the course's own font lacks. */
const families = {
  text: ["--serif", "Georgia,serif"],
  interface: ["--sans", "system-ui,sans-serif"],
  code: ["--mono", "ui-monospace,monospace"],
} as const;

/** The rules that replace values of `styles/theme.css`; empty without a theme. They contain no text that an author has written. */
export function themeStyle({ colors: { light, dark }, fonts }: Pick<Theme, "colors" | "fonts">): string {
  const colors = (Object.keys(light) as (keyof typeof light)[])
    .filter((name) => light[name] !== standardColors.light[name] || dark[name] !== standardColors.dark[name])
    .map((name) => `${variableOf(name)}:light-dark(${light[name]},${dark[name]})`);
  const named = fonts
    .filter(({ face }) => face === "regular")
    .map(({ role }) => `${families[role][0]}:course-${role},${families[role][1]}`);
  const values = [...colors, ...named];
  // The selector is stronger than `:root`, so the order of the style sheets does not matter.
  return values.length === 0 ? "" : `html:root{${values.join(";")}}${fonts.map(fontFace).join("")}`;
}

/** `inkSoft` has the variable `--ink-soft`. */
export const variableOf = (name: string) => `--${name.replace(/[A-Z]/g, "-$&").toLowerCase()}`;

function fontFace({ role, face, isVariable, file }: ThemeFont): string {
  const weight = face.startsWith("bold") ? "600 900" : isVariable ? "100 900" : "400";
  const style = /italic/i.test(face) ? "italic" : "normal";
  return `@font-face{font-family:course-${role};src:url("${assetAddress(file)}");font-weight:${weight};font-style:${style};font-display:swap}`;
}

import { readFileSync } from "node:fs";
import { codeBackgrounds, standardColors } from "@lightcone/mdx/load";
import { expect, test } from "vitest";
import { themeStyle, variableOf } from "./theme-style.ts";

test("the colors that a theme is checked against are those of the style sheet", () => {
  const sheet = readFileSync(new URL("../styles/theme.css", import.meta.url), "utf8");
  const { light, dark } = standardColors;
  const names = Object.keys(light) as (keyof typeof light)[];
  expect(sheet.match(/--.*light-dark\(.*\)/g)).toEqual(
    names.map((name) => `${variableOf(name)}: light-dark(${light[name]}, ${dark[name]})`),
  );
});

test("a marked line has a background on which the colors of code have enough contrast", () => {
  const sheet = readFileSync(new URL("../styles/lesson.css", import.meta.url), "utf8");
  const { light, dark } = codeBackgrounds;
  expect(/\.lc-marked-line \{[^}]*/.exec(sheet)![0]).toContain(
    `background: light-dark(${light[1]}, ${dark[1]})`,
  );
});

test("a course without a theme has no rules of its own", () => {
  expect(themeStyle({ colors: standardColors, fonts: [] })).toBe("");
});

import { readFileSync } from "node:fs";
import { standardColors } from "@lightcone/mdx/load";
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

test("a course without a theme has no rules of its own", () => {
  expect(themeStyle({ colors: standardColors, fonts: [] })).toBe("");
});

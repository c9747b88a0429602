/** The manual's reference of the syntax lists exactly what a lesson can contain. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { attributesOf } from "../editor/element-types.ts";
import { cellAttributeNames } from "./cell-attributes.ts";
import { textElements } from "./element-names.ts";
import { frontMatterKeys } from "./front-matter.ts";

const guide = readFileSync(new URL("../../../../docs/lesson-syntax.md", import.meta.url), "utf8");

/** The table under a heading. Its first column has a name, and its second one the default. */
function rowsUnder(heading: string) {
  const section = guide.split(/^#+ /m).find((text) => text.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`docs/lesson-syntax.md needs the heading ${heading}.`);
  const rows = [...section.matchAll(/^\| `([\w-]+)` +\|([^|]*)/gm)];
  return rows.map(([, name, byDefault]) => ({ name: name!, isRequired: byDefault!.trim() === "required" }));
}

const namesOf = (rows: readonly { name: string }[]) => new Set(rows.map(({ name }) => name));

test("the guide has every key of the front matter", () => {
  expect(namesOf(rowsUnder("Front matter"))).toEqual(new Set(frontMatterKeys));
});

test("the guide has every option of a cell", () => {
  expect(namesOf(rowsUnder("Options of a cell"))).toEqual(new Set(cellAttributeNames));
});

test.each(textElements)("the guide has every attribute of %s, and says which are required", (element) => {
  const { properties = {}, required = [] } = attributesOf(element);
  const inherited = element === "Predict" ? rowsUnder("`Quiz`") : [];
  const rows = [...inherited, ...rowsUnder(`\`${element}\``)];
  expect(namesOf(rows)).toEqual(new Set(Object.keys(properties)));
  expect(namesOf(rows.filter(({ isRequired }) => isRequired))).toEqual(new Set(required));
});

import { expect, test } from "vitest";
import { changePage, withDataInParts } from "./page-data.mjs";
import { pause, withParserPauses } from "./parser-pauses.mjs";
import { inlineScripts } from "./policy.mjs";

const pageWith = (data: string) =>
  `<body><a href="/old"></a><script>self.__next_f.push(${JSON.stringify([1, data]).replaceAll("<", "\\u003c")})</script></body>`;
const partsOf = (page: string) =>
  [...page.matchAll(/data-part>(.*?)<\/script>/gs)].map(([, json]) => JSON.parse(json));
const long = `1:"/old</script>${"🙂".repeat(90_000)}"\n`;

test("long data becomes several parts, each of them whole text, that add one script to the policy", () => {
  const page = withDataInParts(pageWith(long));
  const parts = partsOf(page);
  expect(parts).toHaveLength(3);
  expect(parts.join("") === long).toBe(true);
  expect(parts.map((part) => part.isWellFormed())).toEqual([true, true, true]);
  expect(new Set(inlineScripts(page))).toEqual(new Set(inlineScripts(pause)));
});

test("a page with parts can be changed, and equals one that was changed before", () => {
  const move = (text: string) => text.replaceAll("/old", "/course");
  const moved = changePage(withDataInParts(pageWith(long)), move);
  expect(moved === withDataInParts(changePage(pageWith(long), move))).toBe(true);
  expect(moved).not.toContain("/old");
});

test("the parser pauses at the end of a text every 20,000 characters, and never in a short page", () => {
  const page = `<body>${`<p>${"x".repeat(993)}</p>`.repeat(50)}`;
  const pieces = withParserPauses(page).split(pause);
  expect(pieces.map(({ length }) => length)).toEqual([20_002, 20_000, 10_004]);
  expect(pieces.slice(1).map((piece) => piece.slice(0, 4))).toEqual(["</p>", "</p>"]);
  expect(withParserPauses("<body><p>Short</p>")).toBe("<body><p>Short</p>");
});

import { expect, test } from "vitest";
import { changePage, withDataInParts } from "./page-data.mjs";
import { pause, withParserPauses } from "./parser-pauses.mjs";
import { inlineScripts } from "./policy.ts";

const pageWith = (data: string) =>
  `<body><a href="/old"></a><script>self.__next_f.push(${JSON.stringify([1, data]).replaceAll("<", "\\u003c")})</script></body>`;
const partsOf = (page: string) =>
  [...page.matchAll(/data-part>(.*?)<\/script>/gs)].map(([, json]) => JSON.parse(json));
const long = `1:"/old</script>${"🙂".repeat(90_000)}"\n`;

test("long data becomes several parts, each of them whole text, that add one script to the policy", () => {
  const page = withDataInParts(pageWith(long));
  const parts = partsOf(page);
  expect(parts).toHaveLength(6);
  expect(parts.join("") === long).toBe(true);
  expect(parts.every((part) => part.isWellFormed())).toBe(true);
  expect(new Set(inlineScripts(page))).toEqual(new Set(inlineScripts(pause)));
});

test("a page with parts can be changed, and equals one that was changed before", () => {
  const move = (text: string) => text.replaceAll("/old", "/course");
  const moved = changePage(withDataInParts(pageWith(long)), move);
  expect(moved === withDataInParts(changePage(pageWith(long), move))).toBe(true);
  expect(moved).not.toContain("/old");
});

test("the parser pauses at the start of the body, then at the ends of texts, often at first and later every 20,000 characters", () => {
  const [start, ...pieces] = withParserPauses(`<body>${`<p>${"x".repeat(993)}</p>`.repeat(200)}`).split(
    pause,
  );
  const gaps = pieces.slice(1, -1).map(({ length }) => length);
  expect(start).toBe("<body>");
  expect(gaps).toEqual(gaps.toSorted((a, b) => a - b));
  expect([gaps[0], gaps.at(-1)]).toEqual([1_000, 20_000]);
  expect(pieces.slice(1).every((piece) => piece.startsWith("</p>"))).toBe(true);
});

test("the parser also pauses inside a long picture", () => {
  const picture = `<body><svg>${'<g><path d="M0 0"></path></g>'.repeat(5_000)}</svg>`;
  const pieces = withParserPauses(picture).split(pause);
  expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThan(20_100);
});

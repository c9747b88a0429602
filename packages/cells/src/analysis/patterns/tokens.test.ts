import * as fc from "fast-check";
import { expect, test } from "vitest";
import { tokenize } from "./tokens.ts";

const code = fc.stringMatching(/^[\w\s"'`/*\\${}().=;<>-]*$/);

test("the tokens of any text, joined, are the text", async () => {
  await fc.assert(
    fc.property(
      fc.oneof(code, fc.string()),
      (text) =>
        tokenize(text)
          .map((token) => token.text)
          .join("") === text,
    ),
  );
});

test("finds each kind of token", () => {
  const source = `const rate = simulate(monitor, { nodes: 3, until: null }); // "no" string\nclass A extends B {}`;
  const colored = tokenize(source).filter(({ kind }) => kind !== "plain");
  expect(colored.map(({ kind, text }) => `${kind} ${text}`)).toEqual([
    "keyword const",
    "function simulate",
    "literal 3",
    "literal null",
    'comment // "no" string',
    "keyword class",
    "type A",
    "keyword extends",
    "type B",
  ]);
});

test.each([
  ['"a // b"', "string"],
  ["'it\\'s'", "string"],
  ["`two\nlines $x`", "string"],
  ['/[/"]+\\//g', "string"],
  ["/* two\nlines */", "comment"],
  ["/* never ends", "comment"],
  ["1_000.5", "literal"],
])("%j is one %s", (text, kind) => {
  expect(tokenize(text)).toEqual([{ kind, text }]);
});

const coloredIn = (source: string) =>
  tokenize(source).flatMap(({ kind, text }) => (kind === "plain" ? [] : `${kind} ${text}`));

test("the expressions in a template are code, also with braces and templates of their own", () => {
  expect(coloredIn("`a ${f({ b: `c${1}` })} d` + 2")).toEqual([
    "string `a ${",
    "function f",
    "string `c${",
    "literal 1",
    "string }`",
    "string } d`",
    "literal 2",
  ]);
});

test("from, type and of are keywords only in their statements, and a division is no regular expression", () => {
  expect(coloredIn("const { from, type, of } = a / b / c;")).toEqual(["keyword const"]);
  expect(coloredIn('import { type A } from "a"; for (x of y as string[]);')).toEqual([
    "keyword import",
    "keyword type",
    "type A",
    "keyword from",
    'string "a"',
    "keyword for",
    "keyword of",
    "keyword as",
    "type string",
  ]);
});

test("parts of words, and members named like keywords, stay plain", () => {
  expect(tokenize("newest.delete returned $if").every(({ kind }) => kind === "plain")).toBe(true);
});

test("the text after ten thousand tokens is plain and complete", () => {
  const text = "1+".repeat(50_000);
  const found = tokenize(text);
  expect(found.length).toBe(10_002);
  expect(found.at(-1)).toEqual({ kind: "plain", text: text.slice(10_001) });
});

test("a long text of opening quotes and comments takes only linear time", () => {
  const text = "/*\"'`(".repeat(20_000);
  expect(
    tokenize(text)
      .map((token) => token.text)
      .join(""),
  ).toBe(text);
});

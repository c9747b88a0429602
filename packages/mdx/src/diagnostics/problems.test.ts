import { describe, expect, test } from "vitest";
import { parseLesson } from "../lesson/parse-lesson.ts";

const frontMatter = [
  "---",
  "title: Clocks",
  "summary: Why clocks lie.",
  "objectives:",
  "  - read a clock",
  "---",
];

/** The problems that an author sees, one per line. */
function problemsOf(lines: readonly string[]): string[] {
  const reading = parseLesson(lines.join("\n"), { file: "lesson.mdx", slug: "clocks" });
  if (reading.ok) return [];
  return reading.problems.map((p) => `${p.file}:${p.line}:${p.column} ${p.message} — ${p.hint}`);
}

/** The body begins on line 7. */
const inBody = (...lines: readonly string[]) => problemsOf([...frontMatter, ...lines]);

describe("front matter", () => {
  test("is missing", () => {
    expect(problemsOf(["Hello."])).toEqual([
      "lesson.mdx:1:1 the lesson has no front matter — Begin the file with `---`, the lines `title:` and `summary:`, and another `---`.",
    ]);
  });

  test("is not closed", () => {
    expect(problemsOf(["---", "title: Clocks", "summary: Why.", "", "Hello."])).toEqual([
      "lesson.mdx:1:1 the front matter is not closed — Begin the file with `---`, the lines `title:` and `summary:`, and another `---`.",
    ]);
  });

  test("is empty", () => {
    expect(problemsOf(["---", "---"])).toEqual([
      "lesson.mdx:2:1 the front matter must be keys with values, but it is empty — Write the keys title, summary and objectives, one per line.",
    ]);
  });

  test("has an unknown key", () => {
    expect(
      problemsOf(["---", "title: Clocks", "summary: Why.", "objective: x", "objectives: [x]", "---"]),
    ).toEqual([
      "lesson.mdx:4:1 unknown key `objective` — Did you mean `objectives`? Possible names are title, summary, objectives, needs, formerAnchors and draft.",
    ]);
  });

  test("has a former anchor that still exists, and one that leads nowhere", () => {
    const keys = ["title: Clocks", "summary: Why.", "objectives: [x]"];
    const former = ["formerAnchors:", "  drift: skew", "  time: drifts"];
    expect(problemsOf(["---", ...keys, ...former, "---", "", "## Drift", "", "## Skew"])).toEqual([
      "lesson.mdx:6:1 a heading still has the anchor `drift` — Remove this line.",
      "lesson.mdx:7:1 no heading has the anchor `drifts` — Did you mean `drift`? Write the anchor of a heading in this lesson.",
    ]);
  });

  test("leads a former anchor to a cell only from another cell", () => {
    const keys = ["title: Clocks", "summary: Why.", "objectives: [x]", "formerAnchors:"];
    const former = ["  cell-skew: cell-drift", "  cell-time: cell-drifts", "  old-heading: cell-drift"];
    expect(problemsOf(["---", ...keys, ...former, "---", "", "```ts cell id=drift", "1;", "```"])).toEqual([
      "lesson.mdx:7:1 no cell has the anchor `cell-drifts` — Did you mean `cell-drift`? Write the anchor of a cell or a heading in this lesson.",
      "lesson.mdx:8:1 `old-heading` cannot lead to a cell, because it is not the anchor of one — Write the anchor of a heading in this lesson.",
    ]);
  });

  test("has a missing key", () => {
    expect(problemsOf(["---", "title: Clocks", "objectives: [x]", "---"])).toEqual([
      "lesson.mdx:2:1 the key `summary` is missing — Write `summary: ...` with one sentence for the table of contents.",
    ]);
  });

  test("has values of the wrong type, which are all reported at once", () => {
    expect(
      problemsOf(["---", "title: 42", "summary: ''", "objectives:", "  - read", "  - 7", "---"]),
    ).toEqual([
      'lesson.mdx:2:1 `title` must be text, but it is the number 42 — Write it in double quotes: `"42"`.',
      'lesson.mdx:3:1 `summary` cannot be "" — Write `summary: ...` with one sentence for the table of contents.',
      'lesson.mdx:6:5 `objectives[1]` must be text, but it is the number 7 — Write it in double quotes: `"7"`.',
    ]);
  });

  test("has text or nothing in place of a list", () => {
    const hint =
      "Write `objectives:` and under it one line `  - ...` for each thing that the reader will be able to do.";
    expect(problemsOf(["---", "title: A", "summary: B", "objectives: read", "---"])).toEqual([
      `lesson.mdx:4:1 \`objectives\` must be a list, but it is text — ${hint}`,
    ]);
    expect(problemsOf(["---", "title: A", "summary: B", "objectives: []", "---"])).toEqual([
      `lesson.mdx:4:1 \`objectives\` cannot be empty — ${hint}`,
    ]);
    expect(problemsOf(["---", "title: A", "summary: B", "objectives:", "---"])).toEqual([
      `lesson.mdx:4:1 \`objectives\` must be a list, but it is empty — ${hint}`,
    ]);
  });

  test("is not YAML", () => {
    expect(problemsOf(["---", "title: Time: what it is", "summary: B", "objectives: [x]", "---"])).toEqual([
      expect.stringMatching(/^lesson.mdx:2:8 this is not YAML: Nested mappings .* in double quotes\.$/),
    ]);
  });

  test("has a key twice", () => {
    expect(problemsOf(["---", "title: A", "title: B", "summary: B", "objectives: [x]", "---"])).toEqual([
      "lesson.mdx:3:1 this key occurs twice — Remove one of the two.",
    ]);
  });
});

describe("a fence", () => {
  test("with an unknown attribute gives the most similar one", () => {
    expect(inBody("```ts cell id=tick sed=4", "1;", "```")).toEqual([
      "lesson.mdx:7:20 a cell has no attribute `sed` — Did you mean `seed`? Possible names are id, seed, budget, title, expect-throws, expect-error, code and record.",
    ]);
  });

  test("with code that is neither shown nor folded", () => {
    expect(inBody("```ts cell id=tick code=hidden", "1;", "```")).toEqual([
      "lesson.mdx:7:25 the code `hidden` is unknown — Write `code=folded` or `code=below`, or remove the attribute.",
    ]);
  });

  test("with an attribute of one letter", () => {
    expect(inBody("```ts cell id=tick i=4", "1;", "```")).toEqual([
      "lesson.mdx:7:20 a cell has no attribute `i` — Did you mean `id`? Possible names are id, seed, budget, title, expect-throws, expect-error, code and record.",
    ]);
  });

  test("with an attribute that resembles no other", () => {
    expect(inBody("```ts cell id=tick quux=4", "1;", "```")).toEqual([
      "lesson.mdx:7:20 a cell has no attribute `quux` — Possible names are id, seed, budget, title, expect-throws, expect-error, code and record.",
    ]);
  });

  test("with a title without quotes", () => {
    expect(inBody("```ts cell id=tick title=Slow wednesday", "1;", "```")).toEqual([
      'lesson.mdx:7:26 the value of `title` has several words, but no quotes — Write `title="Slow wednesday"`.',
    ]);
  });

  test("without an id", () => {
    expect(inBody("```ts cell seed=4", "1;", "```")).toEqual([
      "lesson.mdx:7:7 the cell has no id — Add `id=...`. It is permanent, because saved work and recorded output belong to it.",
    ]);
  });

  test("with an id that is not in kebab-case", () => {
    expect(inBody("```ts cell id=SlowOrDead", "1;", "```", "", "```ts cell id=1+1", "1;", "```")).toEqual([
      "lesson.mdx:7:15 the id `SlowOrDead` is not in kebab-case — Write lower-case words joined by hyphens: `slow-or-dead`.",
      "lesson.mdx:11:15 the id `1+1` is not in kebab-case — Write lower-case words joined by hyphens.",
    ]);
  });

  test("with a seed or budget that is not a whole number", () => {
    expect(
      inBody(
        "```ts cell id=tick seed=4.2 budget=0",
        "1;",
        "```",
        "",
        "```ts cell id=tock seed=9007199254740993",
        "1;",
        "```",
      ),
    ).toEqual([
      "lesson.mdx:7:25 the seed `4.2` is not a whole number — Write a whole number from 0 to 9007199254740991, with digits only.",
      "lesson.mdx:7:36 the budget `0` is not a whole number — Write a whole number from 1 to 9007199254740991, with digits only.",
      "lesson.mdx:11:25 the seed `9007199254740993` is not a whole number — Write a whole number from 0 to 9007199254740991, with digits only.",
    ]);
  });

  test("with a quote that is not closed", () => {
    expect(inBody('```ts cell title="Slow id=tick', "1;", "```")).toEqual([
      'lesson.mdx:7:18 the value of `title` has no closing quote on this line — Add the closing `"`. Write `\\"` for a quote inside the text.',
    ]);
  });

  test("with a missing name, a missing value, an empty text and a repeated name", () => {
    expect(inBody('```ts cell id=tick =4 seed title="" budget=1 budget=2', "1;", "```")).toEqual([
      'lesson.mdx:7:20 there is no name before `=4` — Write attributes as `name=value`, and values with spaces in quotes: `title="Slow or dead?"`.',
      "lesson.mdx:7:23 `seed` has no value — Write `seed=...`.",
      "lesson.mdx:7:34 the title `` is empty — Write some text, or remove the attribute.",
      "lesson.mdx:7:46 `budget` is given twice — Remove one of the two.",
    ]);
  });

  test("with an invalid error code", () => {
    expect(inBody("```ts cell id=tick expect-error=2322", "1;", "```")).toEqual([
      "lesson.mdx:7:33 the expect-error `2322` is not an error code of TypeScript — Write it as the compiler shows it: `TS2322`.",
    ]);
  });

  test("of a cell in another language, or in none", () => {
    expect(inBody("```js cell id=tick", "1;", "```", "", "```cell id=tock", "1;", "```")).toEqual([
      "lesson.mdx:7:4 the language of a cell must be ts, not js — Begin the block with ```ts cell id=...",
      "lesson.mdx:11:4 the cell has no language — Begin the block with ```ts cell id=...",
    ]);
  });

  test("with a misspelled kind", () => {
    expect(inBody("```ts cel id=tick", "1;", "```", "", "```ts Cell id=tock", "1;", "```")).toEqual([
      "lesson.mdx:7:7 there is no kind of code block `cel` — Did you mean `cell`?",
      "lesson.mdx:11:7 there is no kind of code block `Cell` — Did you mean `cell`?",
    ]);
  });

  test("that is never closed", () => {
    expect(inBody("```ts cell id=tick", "1;", "", "The end.")).toEqual([
      "lesson.mdx:7:1 this block of code is never closed — Add a line ``` after its code.",
    ]);
    expect(inBody("Text.", "", "```")).toEqual([
      "lesson.mdx:9:1 this block of code is never closed — Add a line ``` after its code.",
    ]);
  });

  test("inside a list", () => {
    expect(inBody("- first", "", "  ```ts cell id=tick", "  1;", "  ```")).toEqual([
      "lesson.mdx:9:1 a cell cannot be inside a list or a quotation — Move the block out of it, so that the fence begins its line.",
    ]);
  });

  test("with a backtick, which Markdown reads as prose", () => {
    expect(inBody('```ts cell id=tick title="the `tick`"', "1;", "~~~", "~~~")).toEqual([
      "lesson.mdx:7:31 this line contains a backtick, so it does not begin a cell — Remove the backtick, or begin and end the block with `~~~`.",
    ]);
  });
});

describe("a lesson", () => {
  test("with the same id twice gives the line of the other cell", () => {
    expect(inBody("```ts cell id=tick", "1;", "```", "", "```ts cell seed=2 id=tick", "2;", "```")).toEqual([
      "lesson.mdx:11:22 the id `tick` is already taken by the cell on line 7 — Choose another id: each cell of a lesson needs its own.",
    ]);
  });

  test("with a tag that is not closed", () => {
    expect(inBody("", "<Finding>", "", "Text.")).toEqual([
      "lesson.mdx:8:1 the tag `<Finding>` is never closed — Write `</Finding>` after its content.",
    ]);
  });

  test("with a brace or an angle bracket in the prose", () => {
    expect(inBody("For n <3 and a set {1; 2}.")).toEqual([
      "lesson.mdx:7:7 MDX reads `<3` as the beginning of a tag — Write `\\<3`, or put the text in backticks.",
      "lesson.mdx:7:20 MDX reads text in braces as code, and this is not code — Write `\\{` for a brace in the text, or put the text in backticks.",
    ]);
    expect(inBody("A set {1; 2}.")).toEqual([
      "lesson.mdx:7:7 MDX reads text in braces as code, and this is not code — Write `\\{` for a brace in the text, or put the text in backticks.",
    ]);
  });

  test("with many kinds of problems gets them all, in the order of the file", () => {
    const places = problemsOf([
      "---",
      "titel: Clocks",
      "summary: Why clocks lie.",
      "objectives: [x]",
      "---",
      "```ts cell id=A seed=x",
      "1;",
      "```",
      "",
      "Here {1 2} is wrong.",
      "",
      "```ts cell",
      "1;",
    ]).map((line) => line.split(" — ")[0]);
    expect(places).toEqual([
      "lesson.mdx:2:1 unknown key `titel`",
      "lesson.mdx:6:15 the id `A` is not in kebab-case",
      "lesson.mdx:6:22 the seed `x` is not a whole number",
      "lesson.mdx:10:6 MDX reads text in braces as code, and this is not code",
      "lesson.mdx:12:1 this block of code is never closed",
      "lesson.mdx:12:7 the cell has no id",
    ]);
  });
});

import { describe, expect, test } from "vitest";
import { parseLesson } from "../lesson/parse-lesson.ts";
import type { ExerciseFiles } from "../model/exercises.ts";
import { markdownHtml } from "./markdown-html.ts";

const frontMatter = ["---", "title: Votes", "summary: Who leads.", "objectives: [vote]", "---", ""];
const read = (body: readonly string[], files: ExerciseFiles = {}) =>
  parseLesson([...frontMatter, ...body].join("\n"), { file: "votes/lesson.mdx", slug: "votes", files });

function lessonOf(body: readonly string[], files?: ExerciseFiles) {
  const reading = read(body, files);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson;
}

/** The problems that an author sees, one per line. The body begins on line 7. */
function problemsOf(body: readonly string[], files?: ExerciseFiles): string[] {
  const reading = read(body, files);
  if (reading.ok) return [];
  return reading.problems.map((p) => `${p.file}:${p.line}:${p.column} ${p.message} — ${p.hint}`);
}

const folder: ExerciseFiles = {
  "exercises/vote-once/start.ts": "const vote = () => true;\n",
  "exercises/vote-once/solution.ts": "const vote = () => false;\n",
  "exercises/vote-once/test.ts": "judge({});\n",
  "exercises/vote-once/wrong-twice.ts":
    "/**\n * A node voted for *two*.\n * Who stops it?\n */\nconst vote = 1;\n",
  "exercises/vote-once/right-shorter.ts": "const vote = () => !1;\n",
  "exercises/vote-once/hints.md": "Remember.\n\n---\n\nWrite it `down`.\n",
};
const exercise = [
  "## Elections",
  "",
  '<Exercise id="vote-once" title="Vote once" seed={3}>',
  "",
  "Mend it.",
  "",
  "</Exercise>",
];

describe("an exercise", () => {
  test("combines an element in the text with a folder beside the lesson", () => {
    const later = ["", "```ts cell id=elected", "vote();", "```"];
    expect(lessonOf([...exercise, ...later], folder).exercises).toEqual([
      {
        id: "vote-once",
        formerIds: [],
        title: "Vote once",
        seed: 3,
        budget: 1_000_000,
        start: { file: "votes/exercises/vote-once/start.ts", text: "const vote = () => true;\n" },
        solution: { file: "votes/exercises/vote-once/solution.ts", text: "const vote = () => false;\n" },
        test: { file: "votes/exercises/vote-once/test.ts", text: "judge({});\n" },
        right: [
          {
            file: "votes/exercises/vote-once/right-shorter.ts",
            text: "const vote = () => !1;\n",
            name: "shorter",
          },
        ],
        wrong: [
          {
            file: "votes/exercises/vote-once/wrong-twice.ts",
            text: folder["exercises/vote-once/wrong-twice.ts"],
            name: "twice",
            feedback: "A node voted for *two*.\nWho stops it?",
            like: null,
          },
        ],
        hints: ["Remember.", "Write it `down`."],
        usedBy: ["elected"],
        section: "elections",
        position: { line: 9, column: 1 },
      },
    ]);
  });

  test("may have an explanation, which is Markdown without elements", () => {
    const explained = (text: string) => ({ ...folder, "exercises/vote-once/explanation.md": text });
    expect(lessonOf(exercise, explained("One vote.")).exercises[0]!.explanation?.text).toBe("One vote.");
    expect(problemsOf(exercise, explained("One <Term />."))).toEqual([
      expect.stringContaining("explanation.md:1:5 explanations have no elements"),
    ]);
  });

  test("reports missing files, unknown files, wrong answers without feedback, and folders without an exercise", () => {
    const { "exercises/vote-once/test.ts": _, ...rest } = folder;
    expect(
      problemsOf(exercise, {
        ...rest,
        "exercises/vote-once/notes.txt": "",
        "exercises/vote-once/wrong-mute.ts": "const vote = 0;",
        "exercises/vote-twice/start.ts": "",
      }),
    ).toEqual([
      "votes/exercises/vote-once/notes.txt:1:1 the exercise `vote-once` does not use the file notes.txt — Its files are start.ts, solution.ts, test.ts, right-NAME.ts, wrong-NAME.ts, hints.md and explanation.md.",
      "votes/exercises/vote-once/wrong-mute.ts:1:1 this wrong answer has no feedback — Begin the file with a comment, `/** ... */`. Readers who give this answer see its text.",
      'votes/lesson.mdx:1:1 the lesson has no exercise for the folder exercises/vote-twice — Write `<Exercise id="vote-twice" title="...">` in the lesson. If the exercise has a new id, rename the folder, and add the old id to its `formerIds`, so that readers keep their work. If it is gone, remove the folder.',
      'votes/lesson.mdx:9:1 the exercise `vote-once` has no test.ts — Write votes/exercises/vote-once/test.ts: the test, whose last expression is `judge({ ... })`. If a scene\'s checks are the test, name its cell instead: `<Exercise scene="ID" ...>`.',
    ]);
  });

  test("reports mistakes in its element at the attribute", () => {
    expect(problemsOf(['<Exercise id="Vote" titel="x" seed={-1}>', "", "Task", "", "</Exercise>"])).toEqual([
      'votes/lesson.mdx:7:11 the id of `Exercise` cannot be "Vote" — Write `id="..."` in lower-case words joined by hyphens. It is permanent, because saved work belongs to it.',
      "votes/lesson.mdx:7:21 `Exercise` has no attribute `titel` — Did you mean `title`? Possible names are id, title, scene, seed, budget, formerIds, imports, forbids and graded.",
      "votes/lesson.mdx:7:31 the seed of `Exercise` cannot be -1 — Write `seed={1}`, a whole number.",
    ]);
  });

  test("may have earlier ids, which nothing else can use", () => {
    const renamed = exercise.map((line) => line.replace("seed={3}", 'formerIds={["once", "vote"]}'));
    expect(lessonOf(renamed, folder).exercises[0]!.formerIds).toEqual(["once", "vote"]);
    expect(problemsOf(["```ts cell id=vote", "1;", "```", "", ...renamed], folder)).toEqual([
      "votes/lesson.mdx:13:1 the id `vote` is already taken on line 7 — Choose another id: cells, exercises and questions of a lesson cannot share one.",
    ]);
    expect(
      problemsOf(
        renamed.map((line) => line.replace('["once", "vote"]', '"once"')),
        folder,
      )[0],
    ).toContain('the formerIds of `Exercise` cannot be "once" — Write `formerIds={["..."]}`');
  });

  test("cannot have the id of a cell or a question", () => {
    expect(problemsOf(["```ts cell id=vote-once", "1;", "```", "", ...exercise], folder)).toEqual([
      "votes/lesson.mdx:13:1 the id `vote-once` is already taken on line 7 — Choose another id: cells, exercises and questions of a lesson cannot share one.",
    ]);
  });
});

describe("a question", () => {
  test("has options with reasons, and ticks for the right ones", () => {
    const { questions } = lessonOf([
      '<Predict id="who" cell="run">',
      "",
      "Who *leads*?",
      "",
      "- [ ] A",
      "",
      "  It has",
      "  no votes.",
      "- [x] B, by `2`",
      "",
      "And C follows.",
      "",
      "</Predict>",
      "",
      "```ts cell id=run",
      "1;",
      "```",
    ]);
    expect(questions).toEqual([
      {
        id: "who",
        kind: "single",
        cell: "run",
        ask: "Who *leads*?",
        options: [
          { label: "A", isRight: false, why: "It has\nno votes." },
          { label: "B, by `2`", isRight: true, why: "" },
        ],
        why: "And C follows.",
        range: null,
        position: { line: 7, column: 1 },
      },
    ]);
  });

  test("may ask for an order or a number", () => {
    const { questions } = lessonOf([
      '<Quiz id="order" kind="order">\n\nFrom weak to strong?\n\n1. asynchronous\n2. synchronous\n\n</Quiz>\n',
      '<Quiz id="how-many" kind="number" min={0} max={10} tolerance={1} unit="nodes">\n\nHow many?\n\n- [x] 5\n- [ ] 4\n\n  Count again.\n\n</Quiz>',
    ]);
    expect(questions.map(({ options }) => options.map(({ label }) => label))).toEqual([
      ["asynchronous", "synchronous"],
      ["5", "4"],
    ]);
    expect(questions[1]!.range).toEqual({ min: 0, max: 10, step: 1, tolerance: 1, unit: "nodes" });
  });

  test.each([
    ["no list", ['<Quiz id="q">\n\nWell?\n\n</Quiz>'], "7:1 this Quiz has no options"],
    ["no question", ['<Quiz id="q">\n\n- [x] a\n- [ ] b\n\n</Quiz>'], "7:1 this Quiz has no question"],
    ["no tick", ['<Quiz id="q">\n\nWell?\n\n- a\n- b\n\n</Quiz>'], "11:1 an option has no checkbox"],
    ["two right", ['<Quiz id="q">\n\nWell?\n\n- [x] a\n- [x] b\n\n</Quiz>'], "11:1 2 options are right"],
    [
      "none right",
      ['<Quiz id="q" kind="multiple">\n\nWell?\n\n- [ ] a\n- [ ] b\n\n</Quiz>'],
      "11:1 no option is right",
    ],
    ["one option", ['<Quiz id="q">\n\nWell?\n\n- [x] a\n\n</Quiz>'], "11:1 there are fewer than two options"],
    [
      "no order",
      ['<Quiz id="q" kind="order">\n\nWell?\n\n- a\n- b\n\n</Quiz>'],
      "11:1 the options are not numbered",
    ],
    [
      "no range",
      ['<Quiz id="q" kind="number">\n\nWell?\n\n- [x] 1\n\n</Quiz>'],
      "7:1 a question for a number needs a range",
    ],
    [
      "no number",
      ['<Quiz id="q" kind="number" min={0} max={1}>\n\nWell?\n\n- [x] one\n\n</Quiz>'],
      "11:1 an option is not a number",
    ],
    [
      "no cell",
      [
        '<Predict id="q" cell="x">\n\nWell?\n\n- [x] a\n- [ ] b\n\n</Predict>',
        "",
        "```ts cell id=y\n1;\n```",
      ],
      "7:17 there is no cell `x`",
    ],
    [
      "too late",
      [
        "```ts cell id=y\n1;\n```",
        "",
        '<Predict id="q" cell="y">\n\nWell?\n\n- [x] a\n- [ ] b\n\n</Predict>',
      ],
      "11:17 cell `y` comes before its prediction",
    ],
    [
      "an unknown kind",
      ['<Quiz id="q" kind="text">\n\nWell?\n\n- [x] a\n- [ ] b\n\n</Quiz>'],
      '7:14 the kind of `Quiz` cannot be "text"',
    ],
    ["in a line", ['See <Quiz id="q" />.'], "7:5 `Quiz` cannot be inside a line of text"],
  ])("with %s is reported at its position", (_, body, problem) => {
    expect(problemsOf(body.join("\n").split("\n"))[0]).toContain(`votes/lesson.mdx:${problem}`);
  });
});

test("the Markdown of hints and options becomes HTML", () => {
  expect(markdownHtml("Write it `down`, *now*: 1 < 2.")).toBe(
    "<p>Write it <code>down</code>, <em>now</em>: 1 &#x3C; 2.</p>",
  );
  expect(markdownHtml("Wait for $n - f$ answers.")).toMatch(/<math .*<mi>n<\/mi><mo>−<\/mo><mi>f<\/mi>/);
});

test("quotation marks in prose become curly, and those in code do not", () => {
  expect(markdownHtml('"Now" ("_then_"), `"x"`"y"')).toBe(
    '<p>“Now” (“<em>then</em>”), <code>"x"</code>”y”</p>',
  );
});

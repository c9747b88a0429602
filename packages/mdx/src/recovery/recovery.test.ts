import { deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { lessonWithSlips, passages } from "../../test/mistakes/independent.ts";
import { head, quiz, task } from "../../test/mistakes/texts.ts";
import { textElements } from "../text/element-names.ts";
import { type LessonSource, parseLesson } from "../lesson/parse-lesson.ts";

const files = {
  "exercises/vote/start.ts": "const vote = 0;",
  "exercises/vote/solution.ts": "const vote = 1;",
  "exercises/vote/test.ts": "judge({});",
};

function read(text: string, source: Partial<LessonSource> = {}) {
  const reading = parseLesson(text, {
    file: "lesson.mdx",
    slug: "clocks",
    elements: textElements,
    ...source,
  });
  if (reading.ok) return { messages: [] };
  const messages = reading.problems.map(({ line, column, message }) => `${line}:${column} ${message}`);
  return { messages, partial: reading.partial };
}

const cell = (id: string, code: string) => `\`\`\`ts cell id=${id}\n${code}\n\`\`\`\n\n`;

describe("independent slips", () => {
  const messagesWith = (slips: typeof passages) => read(lessonWithSlips(slips), { files }).messages;

  test("are the only mistakes of their lesson", () => expect(messagesWith([])).toEqual([]));

  test.each(passages)("$name gives one message", (slip) => {
    expect(messagesWith([slip])).toEqual([expect.stringContaining(slip.says)]);
  });

  test("give exactly the union of their messages", async () => {
    const alone = new Map(passages.map((slip) => [slip, messagesWith([slip])]));
    await fc.assert(
      fc.property(fc.subarray(passages), (slips) => {
        expect(messagesWith(slips)).toEqual(slips.flatMap((slip) => alone.get(slip)));
      }),
      { numRuns: deep(10, 200), examples: [[passages]] },
    );
  });

  test.each([
    ["one line", "In <20 ms, {B, C} and {1 2} reach <3.", ["7:4", "7:12", "7:23", "7:35"]],
    ["one paragraph", "A **bold claim.\nSee [[Raft]].\nSee [[Paxos]].", ["7:3", "8:5", "9:5"]],
    ["two sentences of a line", "Use `a and `{b: 1}`. It takes <2 ms.", ["7:19", "7:31"]],
    ["a tag with a bracket in its value", '<Question ask="a > b>\n\n{B}\n\n</Question>', ["7:15", "9:1"]],
    ["an element that ends in a paragraph", "<Finding>\n\n{B} is.</Finding>", ["9:1", "9:8"]],
    ["one tag", '<Slider name="d" lable="D" min={1 + 1} max={9} value={5} />', ["7:18", "7:28"]],
    ["one question", quiz("- [ ] a\n- [ ] <b>b</b>", ' points="2"'), ["7:18", "11:1", "12:7"]],
    ["private notes and the text", '<div data-slide="notes">\n\nIn <2 ms.\n\n</div>\n\n{B}', ["9:4", "13:1"]],
    ["open private notes and the text", '{B}\n\n<div data-slide="notes">\n\nSecret.', ["7:1", "9:1"]],
  ])("keep their places in %s", (_, text, places) => {
    expect(read(head + text).messages.map((message) => message.split(" ")[0])).toEqual(places);
  });

  test.each([
    ["title: a #1\nsummary: c #2", ["2:10", "3:12"]],
    ["title: A #1\nsumary: B", ["2:10", "3:1"]],
    ["title: A\n\n## A comment\nsumary: B", ["5:1"]],
    ["title: A\ntitle: B\ntitle: C", ["3:1", "4:1"]],
    ["title: A\nsummary: B\nobjectives: [*read*]", ["4:14"]],
  ])("keep their places in the front matter %j", (yaml, places) => {
    expect(read(`---\n${yaml}\n---\n`).messages.map((message) => message.split(" ")[0])).toEqual(places);
  });

  test("are all reported, even hundreds", () => {
    const passage = "In <20 ms, {1 2} breaks<br>here.\n\n```ts\nopen();\n\n";
    expect(read(head + passage.repeat(50)).messages).toHaveLength(200);
  });
});

test.each([
  "$$\na\n\n$$\nwhere a is small.",
  " $$\na\n$$",
  "- $$\n  a\n  $$",
  "A[^a]\n\n[^a]: ```ts\n    {a b}\n    ```",
  "```md\n> ```ts\n> {a b}\n> ```\n```",
  "export const wave = `\n~~~~\n`;",
])("the valid text %j gets no message because of a slip elsewhere", (text) => {
  expect(read(head + text).messages).toEqual([]);
  expect(read(`${head}${text}\n\nIn <2 ms.`).messages).toEqual([expect.stringContaining("`<2`")]);
});

test("a guess about lost names never hides the only error", () => {
  const text = `${head}Write \`name=mode\`.\n\n${cell("a record=choices", "mode;")}`;
  expect(read(text).messages).toEqual([expect.stringContaining("depends on no input")]);
});

test("an author's own component is no misspelled exercise", () => {
  const text = `${head}export const Exercises = () => <b />;\n\n<Exercises />`;
  expect(read(text, { files }).messages).toEqual([expect.stringContaining("no exercise for the folder")]);
});

test("a huge front matter without an end is not parsed", () => {
  const keys = Array.from({ length: 200 }, (_, index) => `key${index}: 1\n`).join("");
  expect(read(`---\ntitle: A\n${keys}`).messages).toEqual(["1:1 the front matter is not closed"]);
});

describe("the sound parts of a broken lesson", () => {
  test.each([
    ["", 1],
    ['titel="Vote"', 1],
    ['title="Vote" formerIds="poll"', 1],
    ['title="Vote" budgt={5}', 0],
    ['title="Vote" seed={1 + 1}', 0],
    ['title="Vote" forbids="vote"', 0],
  ])("have an exercise with %j only if its verdicts are certain", (attributes, count) => {
    const { partial } = read(head + task.replace('title="Vote"', attributes), { files });
    expect(partial?.exercises).toHaveLength(count);
  });

  test("have its code at its true lines, and nothing to make a page of", () => {
    const text = `${head.replace("Clocks", "A: b")}In <20 ms.\n\n${cell("sum", "vote <2;")}${task}`;
    expect(read(text, { files: { ...files, "exercises/vote/hints.md": "A **hint." } }).partial).toMatchObject(
      {
        cells: [{ id: "sum", source: "vote <2;", position: { line: 10 } }],
        exercises: [{ id: "vote", usedBy: ["sum"] }],
        tree: null,
        body: "",
      },
    );
  });

  test.each([
    ["a wrong attribute", cell("first sed=2", "const vote = 1;"), {}],
    ["a wrong attribute in a note", cell("first sed=2", "const vote = 1;"), { file: "a.md" }],
    ["an open fence", "```ts cell id=first\nconst vote = 1;", {}],
    ["a broken input", "<Toggle name=vote />", {}],
    ["a misspelled exercise", task.replaceAll("Exercise", "Excercise"), { files }],
    ["a missing folder", task, {}],
  ])("lack the cells that depend on %s", (_, broken, source) => {
    const users =
      cell("direct", "const twice = vote * 2;") + cell("indirect", "twice;") + cell("free", "Math.PI;");
    const { messages, partial } = read(`---\ntitle: A\nsummary: B\n---\n${broken}\n\n${users}`, source);
    expect(messages).toHaveLength(1);
    expect(partial?.cells.map(({ id }) => id)).toEqual(["free"]);
  });
});

import { cp, mkdtemp, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { courseIn } from "../../../test/course-in.ts";

const released = join(import.meta.dirname, "../../../test/fixtures/released");
const receiptOf = (exercise: string) => join(released, `receipts/receipt-${exercise}.json`);

let folder: string;
beforeAll(async () => void (folder = await mkdtemp(join(tmpdir(), "receipts-"))));
afterAll(() => rm(folder, { recursive: true }));

type Edit = readonly [file: string, edit: (text: string) => string];

/** A copy of the released course with some edited files. Their paths begin in its folder of lessons. */
async function editedCourse(...edits: readonly Edit[]): Promise<string> {
  const root = await mkdtemp(join(folder, "course-"));
  await cp(join(released, "content"), join(root, "content"), { recursive: true });
  for (const [file, edit] of edits) {
    const path = join(root, "content/lessons", file);
    const text = await readFile(path, "utf8");
    const edited = edit(text);
    if (edited === text) throw new Error(`Nothing was edited in ${file}.`);
    await writeFile(path, edited);
  }
  return root;
}

/** Judges a receipt in a course. Lines about package versions are left out, because the fixtures have none. */
async function judgedIn(root: string, receipt: string) {
  const { status, printed } = await courseIn(root, ["receipt", receipt], { original: released });
  const lines = printed.map((line) => line.replaceAll(receipt, "FILE"));
  return { status, lines: lines.filter((line) => !line.includes("The receipt was made with")) };
}

const passes = (exercise: string, lesson: string, ...changes: readonly string[]) => ({
  status: 0,
  lines: [
    `✓ FILE: the answer to "${exercise}" of "${lesson}" passes, with the same verdict.`,
    ...changes.map((change) => `  ${change}`),
  ],
});

const exercises = [
  ["sell-once", "method"],
  ["tight-timeout", "system-models"],
  ["vote-once", "system-models"],
] as const;

describe("a receipt of the first release", () => {
  test.each(exercises)("for %s of %s passes", { tags: "deep" }, async (exercise, lesson) => {
    const receipt = receiptOf(`${lesson}-${exercise}`);
    expect(JSON.parse(await readFile(receipt, "utf8"))).toMatchObject({ version: 1 });
    expect(await judgedIn(released, receipt)).toEqual(passes(exercise, lesson));
  });

  test.each(exercises)(
    "for %s of %s passes after all sentences of its test were reworded",
    { tags: "deep" },
    async (exercise, lesson) => {
      const reword = (text: string) =>
        text.replace(/"([^"\n]+ [^"\n]+ [^"\n]+)"(?=\]?:)/g, '"In other words: $1"');
      const root = await editedCourse([`${lesson}/exercises/${exercise}/test.ts`, reword]);
      expect(await judgedIn(root, receiptOf(`${lesson}-${exercise}`))).toEqual(
        passes(exercise, lesson, "The test of the exercise has changed."),
      );
    },
  );

  test("is judged with the current cells, and lists those that have changed", { tags: "deep" }, async () => {
    const root = await editedCourse(["method/lesson.mdx", (text) => text.replace("10_000", "9_000")]);
    expect(await judgedIn(root, receiptOf("method-sell-once"))).toEqual(
      passes("sell-once", "method", 'The cell "night-train" has changed.'),
    );
  });

  test("fails if a check has become stricter, and names that check", async () => {
    const test = "system-models/exercises/tight-timeout/test.ts";
    const root = await editedCourse([test, (text) => text.replace("sent <= 80", "sent <= 60")]);
    expect(await judgedIn(root, receiptOf("system-models-tight-timeout"))).toEqual({
      status: 1,
      lines: [
        '✗ FILE: the answer to "tight-timeout" of "system-models" fails.',
        expect.stringMatching(/^ {2}✗ at most 20 messages are sent a second: It sends \d+ a second\.$/),
        '  The answer passed when the receipt was made. Since then the check "at most 20 messages are sent a second" changed.',
        "  The test of the exercise has changed.",
      ],
    });
  });
});

describe("an exercise that has a receipt", () => {
  const receipt = receiptOf("system-models-tight-timeout");
  const element = /<Exercise id="tight-timeout"[^]*?<\/Exercise>\n/;

  /** A course whose exercise has moved to the lesson "method"; `edits` are made before. */
  async function courseWithMoved(...edits: readonly Edit[]) {
    const text = await readFile(join(released, "content/lessons/system-models/lesson.mdx"), "utf8");
    const [moved] = element.exec(text)!;
    const root = await editedCourse(
      ["system-models/lesson.mdx", (lesson) => lesson.replace(element, "")],
      ["method/lesson.mdx", (lesson) => lesson.replace("<Takeaways>", `${moved}\n<Takeaways>`)],
      ...edits,
    );
    const [from, to] = ["system-models", "method"].map((lesson) =>
      join(root, "content/lessons", lesson, "exercises/tight-timeout"),
    );
    await rename(from!, to!);
    return root;
  }

  test("is found in another lesson", { tags: "deep" }, async () => {
    expect(await judgedIn(await courseWithMoved(), receipt)).toEqual(
      passes("tight-timeout", "method", 'Its lesson was "system-models" when the receipt was made.'),
    );
  });

  test("is found in a lesson that was split off", { tags: "deep" }, async () => {
    const split = (text: string) =>
      text.replace('"slug": "method"', '"slug": "method", "formerSlugs": ["system-models"]');
    expect(await judgedIn(await courseWithMoved(["../course.json", split]), receipt)).toEqual(
      passes("tight-timeout", "method", 'Its lesson was "system-models" when the receipt was made.'),
    );
  });

  test("is found by earlier ids and slugs", { tags: "deep" }, async () => {
    const root = await editedCourse(
      [
        "system-models/lesson.mdx",
        (text) => text.replace('id="tight-timeout"', 'id="short" formerIds={["tight-timeout"]}'),
      ],
      [
        "../course.json",
        (text) =>
          text.replace('"slug": "system-models"', '"slug": "models", "formerSlugs": ["system-models"]'),
      ],
    );
    const exercise = join(root, "content/lessons/system-models/exercises");
    await rename(join(exercise, "tight-timeout"), join(exercise, "short"));
    expect(await judgedIn(root, receipt)).toEqual(
      passes(
        "short",
        "models",
        'The id of the exercise was "tight-timeout" when the receipt was made.',
        'Its lesson was "system-models" when the receipt was made.',
      ),
    );
  });

  test(
    "is the one in the receipt's lesson if several lessons have its id, and none if that lesson does not exist",
    { tags: "deep" },
    async () => {
      const twice = (text: string) => text.replace('id="sell-once"', 'id="tight-timeout"');
      const root = await editedCourse(["method/lesson.mdx", twice]);
      const exercises = join(root, "content/lessons/method/exercises");
      await rename(join(exercises, "sell-once"), join(exercises, "tight-timeout"));
      expect(await judgedIn(root, receipt)).toEqual(passes("tight-timeout", "system-models"));

      const contents = join(root, "content/course.json");
      const text = await readFile(contents, "utf8");
      await writeFile(contents, text.replace('"slug": "system-models"', '"slug": "models"'));
      expect(await judgedIn(root, receipt)).toEqual({
        status: 2,
        lines: [
          '✗ FILE: the lessons "method" and "models" all have an exercise "tight-timeout". Write the right one into the receipt, as `lesson`.',
        ],
      });
    },
  );
});

test("control characters in a receipt do not reach the terminal", async () => {
  const receipt = JSON.parse(await readFile(receiptOf("method-sell-once"), "utf8"));
  const file = join(folder, "colored.json");
  await writeFile(file, JSON.stringify({ ...receipt, lesson: "\x1b[31mred" }));
  expect((await judgedIn(released, file)).lines.join()).toContain("?[31mred");
});

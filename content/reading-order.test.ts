import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const read = (path) => readFileSync(join(import.meta.dirname, path), "utf8");
const { opening, parts, paths, syllabus, assignments } = JSON.parse(read("course.json"));
const lessons = [opening, ...parts.flatMap((part) => part.lessons)];

/** Phrases that are true in only one order of reading, or that announce a cell without saying what to look for. */
const phrases = [
  /\b(next|previous|preceding|following|last) (two |three |few )?lessons?\b/,
  /\bas (you|we)( have|['’]ve)? (saw|seen|learned)\b(?! above)/,
  /\b(you|we)( have|['’]ve)?( already)? (saw|seen|met|followed|learned|know|remember)\b[^.?]{0,40}\b(in|from) (the lesson|\[)/,
  /\bnext (cell|run|execution) shows\b/,
];

function phrasesIn(text) {
  const prose = text
    .replace(/^```[\s\S]*?^```/gm, "")
    .replace(/\s+/g, " ")
    .toLowerCase();
  return phrases.flatMap((phrase) => phrase.exec(prose)?.[0] ?? []);
}

test.each([
  "The next\nlesson proves it.",
  "As you saw, it can't be done.",
  "It is the choice that you know from [CAP](/lessons/cap/).",
  "The next cell shows a run.",
])("%j relies on the order of reading", (text) => expect(phrasesIn(text)).toHaveLength(1));

test("no lesson relies on the order of reading", () => {
  const found = lessons.flatMap(({ path }) => phrasesIn(read(path)).map((phrase) => `${path}: ${phrase}`));
  expect(found).toEqual([]);
});

test("weeks and paths assign a lab only after its lessons", () => {
  const weeks = syllabus.weeks.map((week, index, all) => ({
    ...week,
    labs: Object.keys(assignments.find(({ id }) => id === week.assignment).labs ?? {}),
    lessons: all.slice(0, index + 1).flatMap((earlier) => earlier.lessons),
  }));
  for (const plan of [...weeks, ...paths])
    for (const lab of plan.labs ?? []) {
      const [, needs] = /^lessons: \[(.*)\]/m.exec(read(`labs/${lab.split("/")[0]}/lab.md`));
      expect(plan.lessons, `${plan.title}: ${lab}`).toEqual(expect.arrayContaining(needs.split(", ")));
    }
});

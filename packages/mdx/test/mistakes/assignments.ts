import type { Mistake } from "./mistake.ts";
import { exercise, inCourse, task } from "./texts.ts";

const one = { id: "one", title: "One", exercises: { "clocks/vote": 2.5 } };
const course = (keys: object, files = {}) => ({
  ...exercise(files),
  ...inCourse('"parts"', `${JSON.stringify(keys).slice(1, -1)},\n  "parts"`),
});
const changed = (change: object, files = {}) => course({ assignments: [{ ...one, ...change }] }, files);
const inWeek = (lesson: string, assignment: string) =>
  course({
    assignments: [one],
    syllabus: { summary: "S", weeks: [{ title: "W", lessons: [lesson], assignment }] },
  });
const fixed = changed({});
const renamed = exercise({}, task.replace(" title", ' formerIds={["ballot"]} title'));
const withQuiz = exercise({}, `${task}\n<Quiz id="votes">\n\nHow many?\n\n- [x] One\n- [ ] Two\n\n</Quiz>\n`);
const finalTest = { "final-test.ts": "judge({});\n" };

export const assignments: readonly Mistake[] = [
  {
    name: "an unknown exercise",
    broken: changed({ exercises: { "clocks/vot": 1 } }),
    fixed,
    message:
      "course.json:6:57 the assignment `one` has `clocks/vot`, which is not an exercise of the course — Did you mean `clocks/vote`? Write the slug of a lesson, a slash, and the `id` of its exercise.",
  },
  {
    name: "a quiz among the exercises",
    broken: { ...changed({ exercises: { "clocks/votes": 1 } }), ...withQuiz },
    fixed: { ...fixed, ...withQuiz },
    message:
      "course.json:6:57 the assignment `one` has `clocks/votes`, which is not an exercise of the course — It is a quiz, and quizzes and predictions earn no points. Only exercises, drills, and labs or their stages do. To grade a question, write it as a drill, which `npx --no lightcone new drill LESSON NAME` creates, and list it under `drills`.",
  },
  {
    name: "an exercise among the drills",
    broken: changed({ drills: { "clocks/vote": { points: 1, variants: 1 } } }),
    fixed,
    message:
      "course.json:6:86 the assignment `one` has `clocks/vote`, which is not a drill of the course — It is an exercise, so list it under `exercises`.",
  },
  {
    name: "the former id of an exercise",
    broken: { ...changed({ exercises: { "clocks/ballot": 1 } }), ...renamed },
    fixed: { ...fixed, ...renamed },
    message:
      "course.json:6:57 the assignment `one` has `clocks/ballot`, which is not an exercise of the course — Write its new name, `clocks/vote`. Earlier receipts still count.",
  },
  {
    name: "an exercise of a lesson that was renamed without `formerSlugs`",
    broken: changed({ exercises: { "time/vote": 1 } }),
    fixed,
    message:
      'course.json:6:57 the assignment `one` has `time/vote`, which is not an exercise of the course — Did you mean `clocks/vote`? If you have renamed or split the lesson, add `"formerSlugs": ["time"]` to its new entry, so that links, saved work and receipts follow it. The assignment can then stay as it is. Otherwise correct the name here.',
  },
  {
    name: "an unknown lab",
    broken: changed({ labs: { raft: 1 } }),
    fixed,
    message:
      "course.json:6:84 the assignment `one` has `raft`, which is not a lab of the course or a stage of one — Write the name of a lab, or `NAME/STAGE` with the id of a stage.",
  },
  {
    name: "exercises without points",
    broken: changed({ exercises: ["clocks/vote"] }),
    fixed,
    message:
      'course.json:6:44 `assignments[0].exercises` must be keys with values, but it is a list — Write `"exercises"` with their points, such as `{ "clocks/drift": 10 }`.',
  },
  {
    name: "negative points",
    broken: changed({ exercises: { "clocks/vote": -1 } }),
    fixed,
    message:
      "course.json:6:57 `assignments[0].exercises.clocks/vote` cannot be -1 — Write the points as a number from 0.01 to 10000, with at most two decimals.",
  },
  {
    name: "no tasks",
    broken: changed({ exercises: {} }),
    fixed,
    message:
      'course.json:6:18 `assignments[0]` cannot be empty — Give the assignment `"exercises"`, `"drills"` or `"labs"`, such as `"exercises": { "clocks/drift": 10 }`.',
  },
  {
    name: "a repeated id",
    broken: course({ assignments: [one, one] }),
    fixed,
    message:
      "course.json:6:78 the assignment `one` shares its id with another — Give each assignment its own id.",
  },
  {
    name: "a final test beside a public solution",
    broken: changed({ showSolutions: true }, finalTest),
    fixed: changed({}, finalTest),
    message:
      "7:1 the exercise `vote` has a final test, but the site would show its solution — To hide it, assign the exercise without `showSolutions`, or write `<Exercise graded ...>`. To show it, move the checks of final-test.ts to test.ts.",
  },
  {
    name: "a week with an unknown assignment",
    broken: inWeek("clocks", "ones"),
    fixed: inWeek("clocks", "one"),
    message:
      'course.json:6:147 week 1 of the syllabus has `ones`, which is not an assignment of the course — Did you mean `one`? Write the `id` of one of the `"assignments"`.',
  },
  {
    name: "an assignment before its lesson",
    broken: inWeek("raft", "one"),
    fixed: inWeek("clocks", "one"),
    message:
      "course.json:6:145 week 1 of the syllabus has the assignment `one` before its lesson `clocks` — Put `clocks` into this week or an earlier one.",
  },
];

import { parseLesson } from "@lightcone/mdx";
import { describe, expect, test } from "vitest";
import { guessProblems, optionProblems } from "./fair-options.ts";

const quiz = (id, options, attributes = "") =>
  `<Quiz id="${id}" ${attributes}>\n\nWhich?\n\n${options.map((option) => `- ${option}`).join("\n")}\n\n</Quiz>`;

function lessonOf(quizzes, shufflesOptions = true) {
  const text = `---\ntitle: A\nsummary: B\n---\n${quizzes.join("\n\n")}\n`;
  const reading = parseLesson(text, { file: "lesson.mdx", slug: "a", shufflesOptions });
  expect(reading.problems).toBeUndefined();
  return reading.lesson;
}

const messagesOf = (problems) => problems.map(({ message }) => message);
const inQuiz = (...parts) => messagesOf(optionProblems(lessonOf([quiz("q", ...parts)])));

describe("the options of one question", () => {
  test("give reasons all or none", () => {
    expect(inQuiz(["[x] Yes.", "[ ] No, because it is late.", "[ ] Never."])).toEqual([
      "only 1 of the 3 options of `q` gives a reason",
    ]);
    expect(inQuiz(["[x] Yes, since it is early.", "[ ] No, because it is late."])).toEqual([]);
    expect(inQuiz(["[x] All writes since the last snapshot.", "[ ] Nothing."])).toEqual([]);
  });

  test("refer to their order only if they keep it", () => {
    const options = ["[x] A.", "[ ] B.", "[ ] None of the above."];
    expect(inQuiz(options)).toEqual(['`q` says "None of the above", but its options are shuffled']);
    expect(inQuiz(options, "keepOrder")).toEqual([]);
    expect(inQuiz(["[x] A.", "[ ] B.\n\n  See the first option."])).toEqual([
      '`q` says "first option", but its options are shuffled',
    ]);
  });
});

describe("guessing over a whole course", () => {
  const guessed = (options, shufflesOptions, count = 60) => {
    const quizzes = Array.from({ length: count }, (_, n) => quiz(`q${n}`, options));
    return messagesOf(guessProblems([lessonOf(quizzes, shufflesOptions)], "course.json"));
  };
  const rightInTheMiddle = ["[ ] A.", "[x] B.", "[ ] C."];

  test("finds a position that is never right, and shuffling repairs that", () => {
    expect(guessed(rightInTheMiddle, false)).toEqual([
      "the first option is right in 0 of 60 questions, and chance gives 20",
      "the last option is right in 0 of 60 questions, and chance gives 20",
    ]);
    expect(guessed(rightInTheMiddle, true)).toEqual([]);
  });

  test("finds that the longest option is right, although the options are shuffled", () => {
    expect(guessed(["[ ] A.", "[x] A long answer.", "[ ] C."], true)).toEqual([
      "the longest option is right in 60 of 60 questions, and chance gives 20",
    ]);
  });

  test("draws no conclusion from a few questions", () => {
    expect(guessed(rightInTheMiddle, false, 4)).toEqual([]);
  });
});

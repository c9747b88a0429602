import type { Mistake } from "./mistake.ts";
import { exercise, task } from "./texts.ts";

const gradedTask = task.replace(">", " graded>");
const withCell = (code: string) => `${gradedTask}\n\`\`\`ts cell id=later\n${code}\n\`\`\`\n`;
const answers = { "start.ts": "const vote = 1;\n", "solution.ts": "const vote = 2, most = 3;\n" };
const finalTest = { "final-test.ts": "judge({});\n" };

export const graded: readonly Mistake[] = [
  {
    name: "a final test of an exercise that is not graded",
    broken: exercise(finalTest),
    fixed: exercise(finalTest, gradedTask),
    message:
      "7:1 the exercise `vote` has a final test, but the site would show its solution — To hide it, assign the exercise without `showSolutions`, or write `<Exercise graded ...>`. To show it, move the checks of final-test.ts to test.ts.",
  },
  {
    name: "a final test with another name",
    broken: exercise({ "hidden-tests.ts": "judge({});\n" }, gradedTask),
    fixed: exercise(finalTest, gradedTask),
    message:
      "lessons/clocks/exercises/vote/hidden-tests.ts:1:1 the exercise `vote` does not use the file hidden-tests.ts — Rename it to final-test.ts.",
  },
  {
    name: "a cell that uses a name that students do not get",
    broken: exercise(answers, withCell("1 + most;")),
    fixed: exercise(answers, withCell("1 + vote;")),
    message:
      "14:5 only the solution of the graded exercise `vote` defines `most`, and students do not see it — Define it in start.ts too, or move it into a cell.",
  },
  {
    name: "a test that uses a name that students do not get",
    broken: exercise({ ...answers, "test.ts": "judge({ a: () => vote < most });\n" }, gradedTask),
    fixed: exercise({ ...answers, "test.ts": "judge({ a: () => vote < 3 });\n" }, gradedTask),
    message:
      "lessons/clocks/exercises/vote/test.ts:1:25 only the solution of the graded exercise `vote` defines `most`, and students do not see it — Define it in start.ts too, or move it into the test.",
  },
  {
    name: "a name that only the starter has, and that other code takes from a cell",
    broken: exercise({ "start.ts": "const size = 1;\n", "test.ts": "size;\n" }, withCell("const size = 2;")),
    fixed: exercise({ "start.ts": "const size = 1;\n" }, withCell("const size = 2;")),
    message:
      "lessons/clocks/exercises/vote/start.ts:1:7 the starter defines `size`, but with the solution, other code uses the one in `later` — Rename it here, or define it in solution.ts too.",
  },
];

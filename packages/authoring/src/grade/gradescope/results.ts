/** Gradescope's `results.json`. */
import { sumPoints } from "@lightcone/cells/exercises";
import { hasHiddenTests, hiddenLines, passesPublicly, publicParts } from "../feedback.ts";
import { pointsOf, type GradedTask, type Judged, type Subject } from "../judge-answers.ts";

type Test = Readonly<Record<"name" | "status" | "output" | "visibility", string>> & {
  readonly score?: number;
  readonly max_score?: number;
};

/** `outcomes` has the best answer to each subject, or the reason why there is none. */
export function resultsOf(outcomes: ReadonlyMap<Subject, Judged | string>, remarks: readonly string[]) {
  const tests = [...outcomes].flatMap(([subject, outcome]) =>
    subject.tasks.flatMap((task) => testsOf(task, subject, outcome)),
  );
  return {
    score: sumPoints(tests.map((test) => test.score ?? 0)),
    output: remarks.join("\n"),
    output_format: "text",
    test_output_format: "text",
    test_name_format: "text",
    stdout_visibility: "hidden",
    tests,
  };
}

/** If hidden tests affect the points, students see the public checks at once, and the points when the grades are published. */
function testsOf(task: GradedTask, subject: Subject, outcome: Judged | string): Test[] {
  const judged = typeof outcome === "string" ? undefined : outcome;
  const points = { score: pointsOf(task, judged), max_score: task.points };
  const open = {
    name: task.title,
    status: judged && passesPublicly(judged, task) ? "passed" : "failed",
    output:
      typeof outcome === "string"
        ? outcome
        : publicParts(outcome, task)
            .map(({ text }) => text)
            .join("\n"),
    visibility: "visible",
  };
  if (!hasHiddenTests(subject)) return [{ ...open, ...points }];
  const hidden = {
    name: `${task.title}, with the hidden checks`,
    status: points.score === task.points ? "passed" : "failed",
    output: judged ? hiddenLines(judged, task).join("\n") : "",
    visibility: "after_published",
  };
  return [open, { ...hidden, ...points }];
}

/** The program in the zip for Gradescope. Its argument is the folder with `source`, `submission` and `results`. */
import { readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { toLabSlug, type ReceiptAnswer } from "@lightcone/cells/exercises";
import { isSimilarName } from "../drills/names.ts";
import {
  bestFirst,
  isDrillOf,
  judgeAnswers,
  takesCode,
  type Judged,
  type Subject,
} from "../judge-answers.ts";
import { sentence } from "../sentence.ts";
import { readClassFiles } from "../submissions/class-files.ts";
import { answersIn, contentOf, isReceipt, notReceipt, withOwnUses } from "../submissions/handed-in.ts";
import { Refusal } from "../../command/refusal.ts";
import { runOf, type Plan } from "./plan.ts";
import { resultsOf } from "./results.ts";

const root = process.argv[2]!;
const stored = JSON.parse(await readFile(join(root, "source/plan.json"), "utf8")) as Plan;
const plan: Plan = {
  ...stored,
  subjects: stored.subjects.map((each) => ("drill" in each ? { ...each, isUnattended: true } : each)),
};
const run = runOf(plan);
const remarks: string[] = [];
const answers = await readAnswers();
const outcomes = new Map<Subject, Judged | string>(
  plan.subjects.map((subject) => [subject, "The autograder was stopped before it had judged this answer."]),
);
// Drills come first, because slow code must not use up their time.
for (const subject of plan.subjects.toSorted((a, b) => Number(takesCode(a)) - Number(takesCode(b)))) {
  await save();
  const own = answers.filter((answer) => answer.subject === subject);
  const [best] = (await judgeAnswers(own, run, { withEvidence: true })).sort(bestFirst);
  outcomes.set(subject, best ?? "No answer was handed in.");
}
await save();

async function readAnswers() {
  const files = await readClassFiles(join(root, "submission"), contentOf, {
    files: 5000,
    megabytes: 20,
  }).catch((error: unknown) => {
    if (!(error instanceof Refusal)) throw error;
    remarks.push(`The submission cannot be read: ${error.message}. Upload only the receipt.`);
    return [];
  });
  const all = files.flatMap(({ receipt }) => answersIn(receipt));
  const names = all.flatMap((given) => ("tries" in given ? given.tries.map(({ student }) => student) : []));
  const submitters = await readSubmitters();
  for (const name of new Set(names))
    remarks.push(
      submitters.length === 0 || submitters.some((known) => isSimilarName(name, known))
        ? `The submission has variants for the name "${name}".`
        : `Warning for the instructor: the variants for "${name}" were counted, but the submission is from ${submitters.join("; ")}.`,
    );
  return files.flatMap(({ file, receipt }) => {
    if (!isReceipt(receipt)) remarks.push(`${file}: ${sentence(receipt ?? notReceipt)}`);
    return answersIn(receipt).flatMap((given) => {
      const subject =
        "tries" in given ? plan.subjects.find((each) => isDrillOf(given, each)) : subjectOf(given);
      if (subject !== undefined) return [{ subject, given: withOwnUses(given, all) }];
      remarks.push(
        `${file}: The answer to ${given.lesson}/${given.exercise} is not part of this assignment.`,
      );
      return [];
    });
  });
}

/** The names that Gradescope has for the student or the group. A trial run has none. */
async function readSubmitters(): Promise<string[]> {
  const text = await readFile(join(root, "submission_metadata.json"), "utf8").catch(() => "{}");
  const { users } = JSON.parse(text) as { readonly users?: readonly { readonly name?: string }[] };
  return users?.flatMap(({ name }) => name ?? []) ?? [];
}

/** An exercise may have had another id, or have been in another lesson. */
function subjectOf({ lesson, exercise }: ReceiptAnswer): Subject | undefined {
  const named = plan.subjects
    .filter(takesCode)
    .filter((each) =>
      "lab" in each
        ? toLabSlug(each.lab.name) === lesson
        : [each.exercise.id, ...each.exercise.formerIds].includes(exercise),
    );
  return named.length === 1 ? named[0] : named.find((each) => "lab" in each || each.lesson.slug === lesson);
}

/** The file is complete at every moment, so the points so far survive if the system ends this process. */
async function save() {
  const file = join(root, "results/results.json");
  await writeFile(`${file}.new`, JSON.stringify(resultsOf(outcomes, remarks), null, 2));
  await rename(`${file}.new`, file);
}

/** Chooses the private seeds of each test. The reference solution shows which tests use them, and that they are fair. */
import { createHash } from "node:crypto";
import { Refusal } from "../../command/refusal.ts";
import type { TestResult } from "../../contained/run-bundled.ts";
import { complaintsOf } from "../../exercises/judgment.ts";
import {
  countTests,
  nameOf,
  ownAnswer,
  passes,
  runTest,
  takesCode,
  type CodeSubject,
  type Run,
  type Subject,
} from "../judge-answers.ts";
import type { Secret } from "./secret.ts";

export type Seeded = {
  readonly subjects: readonly Subject[];
  /** Sentences about the secret, for the instructor. */
  readonly notices: readonly string[];
};

/** A test may fail a right answer with rare seeds. The secret then gives it others. */
const mostDraws = 4;

/** The last run of a test with the reference solution. */
type Trial = { readonly seedOffset: number; readonly result: TestResult };

/** @throws {Refusal} if the secret is missing, or if a test that would decide marks rejects the reference solution. */
export async function addPrivateSeeds(
  subjects: readonly Subject[],
  run: Run,
  secret: Secret,
): Promise<Seeded> {
  const trials = await trySolutions(subjects.filter(takesCode), run, secret.text);
  const needsSecret = [...trials.values()].flat().some(({ result }) => result.isSeeded);
  const notices = needsSecret ? await secret.keep() : [];
  const seeded = [...trials].map(([subject, own]) => {
    requirePass(subject, own, notices);
    return {
      ...subject,
      seedOffsets: own.map(({ seedOffset, result }) => (result.isSeeded ? seedOffset : null)),
    };
  });
  return { subjects: [...seeded, ...subjects.filter((subject) => !takesCode(subject))], notices };
}

async function trySolutions(subjects: readonly CodeSubject[], run: Run, secret: string) {
  const trials = new Map(subjects.map((subject) => [subject, [] as Trial[]]));
  const mostTests = Math.max(0, ...subjects.map(countTests));
  for (let test = 0; test < mostTests; test++) {
    let open = subjects.filter((subject) => test < countTests(subject));
    for (let draw = 0; draw < mostDraws && open.length > 0; draw++) {
      const seedOffset = deriveOffset(secret, draw);
      const solutions = open.map((subject) => ownAnswer(subject, "solution"));
      const results = await runTest(solutions, test, run, () => ({ seedOffset }));
      for (const [index, subject] of open.entries())
        trials.get(subject)![test] = { seedOffset, result: results[index]! };
      // A stopped run is not seeded, so a slow computer never arrives at other seeds than a fast one.
      open = open.filter((_, index) => results[index]!.isSeeded && !passes(results[index]));
    }
  }
  return trials;
}

/** The first draw is the one that release 1.5.0 made for `--seeds`. */
function deriveOffset(secret: string, draw: number): number {
  const hash = createHash("sha256").update(secret).digest();
  return 2 ** 29 + (hash.readUInt32BE(4 * draw) % 2 ** 29);
}

function requirePass(subject: CodeSubject, trials: readonly Trial[], notices: readonly string[]): void {
  const test = trials.findIndex(
    ({ result }) => !passes(result) && (result.isSeeded || subject.tasks.length > 0),
  );
  if (test < 0) return;
  const { result } = trials[test]!;
  const name = "lab" in subject ? `stage ${test + 1}` : ["the test", "the final test"][test];
  const reasons = "error" in result ? [result.error] : complaintsOf(result);
  const lines = [
    `The reference solution fails ${name} of ${nameOf(subject)}${result.isSeeded ? " with private seeds" : ""}, so right answers could fail too. Correct the solution or the test.`,
    ...reasons.map((reason) => `  ${reason}`),
    ...notices,
  ];
  throw new Refusal(lines.join("\n"));
}

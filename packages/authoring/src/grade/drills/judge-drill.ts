/** Judges students' variants of a drill again. It runs as a test, so the autograder needs nothing more. */
import { drillCell, drillRequest } from "@lightcone/diagrams/drill";
import type { LessonDrill } from "@lightcone/mdx";
import {
  deriveAssignedSeed,
  selectCountedTries,
  type DrillTerms,
  type DrillTry,
} from "@lightcone/cells/exercises";
import { matchesHash } from "@lightcone/cells/former-names";
import type { TestRequest, TestResult } from "../../contained/run-bundled.ts";

export type AssignedDrill = {
  readonly assignment: string;
  /** The slug of its lesson, and then the earlier ones. */
  readonly slugs: readonly string[];
  readonly drill: Pick<LessonDrill, "id" | "title" | "source" | "translation">;
  readonly terms: DrillTerms;
  /** Nobody reads a list of doubts before the points go out, so a doubtful answer earns nothing. */
  readonly isUnattended?: boolean;
};

export type UndecidedCause = "broken" | "changed" | "formerKey";

export type JudgedTry = Pick<DrillTry, "number" | "student" | "seed" | "answer" | "isRight"> & {
  /**
   * `foreign`: the seed does not belong to the name, so the answer earns nothing. After `broken`, `changed` and `formerKey`, only the
   * instructor can decide: the drill did not run, or it contradicts the page and has another question, or another key or judge.
   * In an unattended run, such an answer is `unconfirmed` and earns nothing.
   */
  readonly doubt?: "foreign" | "unconfirmed" | UndecidedCause;
  /** The verdict that the receipt claims for an undecided answer. */
  readonly wasAccepted?: boolean;
  /** The question is the same, and today's drill accepts the answer that the page refused. */
  readonly isRepaired?: boolean;
  /** The question is the same, and today's drill refuses the answer. */
  readonly isMistaken?: boolean;
};

/** One student's tries of one drill. */
type Work = { readonly subject: AssignedDrill; readonly tries: readonly DrillTry[] };
type Rechecked = { readonly change: string; readonly isAccepted: boolean };

/** A new realm costs far more than a variant. Answers to drills are data, so students can share one. */
const studentsPerTest = 75;

/** The verdicts on the tries that count, in the order of `all`. */
export async function judgeTries(
  all: readonly Work[],
  run: (requests: readonly TestRequest[]) => Promise<TestResult[]>,
): Promise<JudgedTry[][]> {
  const works = all.map(({ subject, tries }) => ({
    subject,
    tries: selectCountedTries(tries, subject.terms),
  }));
  const found = new Map<DrillTry, Rechecked | undefined>();
  async function recheck(batches: readonly (readonly Work[])[]) {
    const results = await run(batches.map(requestFor));
    for (const [index, batch] of batches.entries())
      for (const [place, given] of triesIn(batch).entries())
        found.set(given, recheckedIn(results[index]!, place));
  }
  const batches = batchesOf(works.filter(({ tries }) => tries.length > 0));
  await recheck(batches);
  // One answer can make a drill hang or use up its budget. That must not affect the other students.
  const shared = batches.filter(({ length }) => length > 1).flat();
  await recheck(shared.filter(({ tries }) => tries.some((given) => !found.get(given))).map((work) => [work]));
  return works.map(({ subject, tries }) => tries.map((given) => verdictOn(given, subject, found.get(given))));
}

const batchesOf = (works: readonly Work[]): Work[][] =>
  [...Map.groupBy(works, ({ subject }) => subject).values()].flatMap((group) =>
    Array.from({ length: Math.ceil(group.length / studentsPerTest) }, (_, place) =>
      group.slice(place * studentsPerTest, (place + 1) * studentsPerTest),
    ),
  );

const triesIn = (batch: readonly Work[]) => batch.flatMap(({ tries }) => tries);

/**
 * Only judgments leave a realm, so each try becomes a check whose message is the result. A drill without `recheck` borrows that of
 * another drill, which then calls the borrower's `variant` and `judge`.
 */
function requestFor(batch: readonly Work[]): TestRequest {
  const { drill } = batch[0]!.subject;
  const tries = triesIn(batch);
  const source = `import { judge as judge$ } from "lightcone/checkers/judge";
import { defineDrill as defineDrill$ } from "lightcone/checkers/drill";
const recheck$ = drill$.recheck ?? defineDrill$(() => {}).recheck;
const tries$ = JSON.parse(${JSON.stringify(JSON.stringify(tries))});
const translation$ = ${JSON.stringify(drill.translation)};
judge$(Object.fromEntries(tries$.map((given, place) => ["try " + place, () => {
  const { change, isAccepted } = recheck$.call(drill$, given.seed, given, translation$);
  return change + " " + isAccepted;
}])));`;
  const { seed, budget } = drillRequest(drill, 1);
  return {
    chain: [drillCell(drill), { id: `${drill.id}.tries`, source }],
    seed,
    budget: budget * tries.length,
  };
}

function recheckedIn(result: TestResult, place: number): Rechecked | undefined {
  const says = "error" in result ? null : result.findings[place]?.says;
  const [, change, accepted] = /^(none|key|unknown) (true|false)$/.exec(says ?? "") ?? [];
  return change === undefined ? undefined : { change, isAccepted: accepted === "true" };
}

function verdictOn(
  given: DrillTry,
  { assignment, drill, isUnattended }: AssignedDrill,
  found: Rechecked | undefined,
): JudgedTry {
  const { number, student, seed, answer } = given;
  const wrong = { number, student, seed, answer, isRight: false };
  if (seed !== deriveAssignedSeed(assignment, drill.id, given)) return { ...wrong, doubt: "foreign" };
  const doubted = (doubt: UndecidedCause): JudgedTry =>
    isUnattended ? { ...wrong, doubt: "unconfirmed" } : { ...wrong, doubt, wasAccepted: given.isRight };
  if (found === undefined) return doubted("broken");
  const { change, isAccepted } = found;
  // After a reworded question, the page and today's drill still agree. A false claim in a receipt gains nothing by that.
  if (change === "unknown")
    return isAccepted === given.isRight ? { ...wrong, isRight: isAccepted } : doubted("changed");
  if (isAccepted) return { ...wrong, isRight: true, isRepaired: !given.isRight };
  // A student who was told "right" had no reason to try again. A fingerprint does not cover the judge, which may be stricter now.
  const isRewritten = !matchesHash(drill.source.trim(), given.hash);
  const mayBeHonest = given.isRight && (isRewritten || change === "key");
  return { ...(mayBeHonest ? doubted("formerKey") : wrong), isMistaken: true };
}

/** Whether only the instructor can decide the try. */
export const isUndecided = ({ wasAccepted }: JudgedTry): boolean => wasAccepted !== undefined;

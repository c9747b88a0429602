import { rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { isAsClaimed, type Claim, type Judgement } from "@lightcone/protocols/claim";
import { claims as libraryClaims } from "@lightcone/protocols/claims";
import { isDeepStrictEqual } from "node:util";
import { readClaims, type RecordedClaim } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import { thisRelease } from "../compare/release.ts";
import { formatJson } from "../course/format-json.ts";
import { readIfPresent, writeIfChanged } from "../course/files.ts";
import { openCourseAt } from "../course/load.ts";
import { locateCompiled, type Locate } from "../course/locate.ts";
import { diffOf, noteOn } from "../recordings/changes.ts";
import type { ResultCache } from "../cache/result-cache.ts";
import type { Problem } from "../course/problem.ts";
import { chosen } from "./choose.ts";
import { loadClaims } from "./load-claims.ts";
import { startComputers, type Computers } from "./over-cores.ts";

const results = "claims.json";
const record = "`npx --no lightcone record --claims`";

/** Earlier releases kept cache keys in this file. */
const obsolete = "claims.lock.json";

/** Everything that is needed to compute the claims of a course. */
export type ClaimsContext = {
  /** The folder of the course, or the folder that has the course in its folder `content`. */
  readonly root: string;
  /** The opened course, which names its files in messages. */
  readonly course?: CourseReader;
  readonly locate?: Locate;
  readonly cache?: ResultCache | undefined;
  /** Receives a difference from the recording that is not a problem. */
  readonly note?: (text: string) => void;
  /** Starts the threads that compute claims. Tests replace it. */
  readonly start?: () => Computers;
};

const courseOf = ({ course, root }: ClaimsContext) => course ?? openCourseAt(root);

/**
 * Computes every claim, or those that `models` names, and records the results for the pages. The records of other claims stay. If a
 * claim does not hold, that is a problem, and nothing is written.
 */
export async function recordClaims(
  context: ClaimsContext,
  models: readonly string[] = [],
): Promise<Problem[]> {
  const { recorded, problems } = await computeClaims(context, models);
  if (problems.length > 0) return problems;
  const { folder } = courseOf(context);
  await writeIfChanged(join(folder, results), format(recorded));
  await rm(join(folder, obsolete), { force: true });
  return [];
}

/** Computes every claim, or those that `models` names, and compares the results with the recorded ones. */
export async function checkClaims(
  context: ClaimsContext,
  models: readonly string[] = [],
): Promise<Problem[]> {
  const { recorded, problems } = await computeClaims(context, models);
  if (problems.length > 0) return problems;
  const { folder, nameOf } = courseOf(context);
  const reading = readClaims((await readIfPresent(join(folder, results))) ?? "[]", nameOf(results));
  if (!reading.ok) return [...reading.problems];
  const current = JSON.parse(format(recorded)) as RecordedClaim[];
  if (isDeepStrictEqual(reading.claims.map(withoutRelease), current.map(withoutRelease))) return [];
  // `record --claim` renews single claims, so each one names its own release.
  const renewed = reading.claims.filter(({ release }) => release === thisRelease);
  const isExact = renewed.length === reading.claims.length;
  // A new release may add claims to those that a course re-exports.
  const isAdded = ({ id }: RecordedClaim) =>
    libraryClaims.some((claim) => claim.id === id) && !reading.claims.some((claim) => claim.id === id);
  const known = isExact ? current : current.filter((claim) => !isAdded(claim));
  const isUnchanged = (claim: RecordedClaim) => current.some((other) => isDeepStrictEqual(claim, other));
  if (
    !isExact &&
    renewed.every(isUnchanged) &&
    isDeepStrictEqual(figuresOf(reading.claims), figuresOf(known))
  ) {
    context.note?.(noteOn("the list of claims", changedClaims(reading.claims, current), record));
    return [];
  }
  const message = "the results of the claims have changed (- recorded, + now)";
  const details = changedClaims(reading.claims, known);
  const hint = `Find out why. If the new results are right, record them: ${record}.`;
  const earlier = known.filter(({ id }) => reading.claims.some((claim) => claim.id === id));
  const isUnrecorded =
    earlier.length < known.length &&
    renewed.every(isUnchanged) &&
    isDeepStrictEqual(figuresOf(reading.claims), figuresOf(earlier));
  return [{ file: nameOf(results), line: 1, column: 1, message, details, hint, isUnrecorded }];
}

const withoutRelease = ({ release: _, ...claim }: RecordedClaim): RecordedClaim => claim;

const changedClaims = (recorded: readonly RecordedClaim[], now: readonly RecordedClaim[]) =>
  diffOf(format(recorded.map(withoutRelease)), format(now.map(withoutRelease)));

/** The results of claims without their sentences. */
const figuresOf = (claims: readonly RecordedClaim[]) =>
  new Map(
    claims.map(({ id, grade, checks }) => [
      id,
      [grade, checks.map(({ figure: _, checked: __, ...figures }) => figures)],
    ]),
  );

type Computed = {
  readonly recorded: readonly RecordedClaim[];
  readonly problems: Problem[];
};

async function computeClaims(context: ClaimsContext, models: readonly string[]): Promise<Computed> {
  const { locate = locateCompiled, cache, start = startComputers } = context;
  const { folder, nameOf } = courseOf(context);
  const file = nameOf(results);
  const refuse = (message: string, hint: string) => ({
    recorded: [],
    problems: [{ file, line: 1, column: 1, message, hint }],
  });
  const loaded = await loadClaims(folder, locate);
  if (typeof loaded === "string") return refuse("the claims cannot be computed", loaded);
  const { modules, claims } = loaded;
  const choices = models.map((model) => chosen(claims, model));
  const mistake = choices.find((choice) => typeof choice === "string");
  if (mistake !== undefined) return refuse(mistake, "Name an existing claim or model.");
  if (claims.length === 0)
    return refuse("there are no claims to compute", "Export some from `claims.ts`, or remove that file.");
  const isWhole = models.length === 0;
  const wanted = new Set(choices.flat());
  const named = claims.filter((claim) => isWhole || wanted.has(claim));
  const before = await readJson<readonly RecordedClaim[]>(join(folder, results), []);

  const computers = start();
  try {
    const judged = await Promise.all(
      named.map(async (claim) => {
        const rows = claim.published.map(async (_, row) => {
          // The name of a compiled module is the hash of its code.
          const key = { code: modules.map((module) => basename(module)), claim: claim.id, row };
          const cached = cache?.get(key) as readonly Judgement[] | undefined;
          if (cached !== undefined) return cached;
          const judged = await computers.row({ modules, id: claim.id, row, changed: {} });
          cache?.set(key, judged);
          return judged;
        });
        return { claim, judgements: (await Promise.all(rows)).flat() };
      }),
    );
    const fresh = judged.map(({ claim, judgements }) => recordedOf(claim, judgements));
    // A record keeps its place in the file, also if the folders of lessons have moved.
    const known = new Map([...before, ...fresh].map((record) => [record.id, record]));
    const recorded = isWhole
      ? fresh
      : [...known.values()].filter(({ id }) => claims.some((claim) => claim.id === id));
    return {
      recorded,
      problems: judged.flatMap(({ claim, judgements }) => problemsOf(claim, judgements, file)),
    };
  } finally {
    await computers.end();
  }
}

async function readJson<Content>(path: string, missing: Content): Promise<Content> {
  try {
    return JSON.parse((await readIfPresent(path)) ?? "") as Content;
  } catch (error) {
    if (error instanceof SyntaxError) return missing; // no file, or a file that a merge has broken
    throw error;
  }
}

const recordedOf = (
  { id, sentence, source, tolerance, doesNotReproduce }: Claim,
  judgements: readonly Judgement[],
): RecordedClaim => ({
  id,
  sentence,
  source,
  grade: tolerance.grade,
  doesNotReproduce: doesNotReproduce === true,
  checks: judgements.map(({ figure, at, published, ours, allowed, holds, checked }) => {
    return { figure, at, published, ours: inDigits(ours), allowed: inDigits(allowed), holds, checked };
  }),
  release: thisRelease,
});

function problemsOf(claim: Claim, judgements: readonly Judgement[], file: string): Problem[] {
  return judgements
    .filter((judgement) => !isAsClaimed(claim, judgement))
    .map(({ figure, at, published, ours }) => {
      const where = Object.entries(at).map(([name, value]) => `, ${name} ${value}`);
      const message = `the claim \`${claim.id}\` does not hold: ${figure}${where.join("")} was published as ${published}, but ours is ${ours}`;
      const hint = `See \`npx --no lightcone reproduce ${claim.id}\`.`;
      return { file, line: 1, column: 1, message, hint };
    });
}

/** Six digits, so that the rounding errors of different engines do not matter; null if there is no number. */
const inDigits = (number: number) => (Number.isFinite(number) ? Number(number.toPrecision(6)) : null);

const format = (claims: readonly RecordedClaim[]) => `${formatJson(claims, 3)}\n`;

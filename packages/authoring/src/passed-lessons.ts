/** Remembers the lessons that have passed `check`, so that a change of one lesson costs little more than that lesson. */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { CourseLesson } from "@lightcone/lessons";
import type { OpenBench } from "./examine.ts";
import { checkLesson, type Outcome } from "./lesson.ts";
import { callWitness, type Testimony } from "./memory/witness.ts";
import { modulesOf } from "./modules/course-modules.ts";
import { createTypeCheck } from "./type-check.ts";

/** The part of an outcome that the command prints. */
export type Summary =
  | { readonly ok: true; readonly results: readonly { readonly events: number }[] }
  | Extract<Outcome, { ok: false }>;

/** It is kept as JSON, which is read faster than the format of the memory. */
type Passed = { readonly summary: Summary; readonly testimony: Testimony };

/**
 * Gives a function like `checkLesson`. It skips a lesson that has passed with the same text, exercises, recordings, files of the
 * course, code and type declarations.
 */
export async function openLessonCheck(bench: OpenBench): Promise<(entry: CourseLesson) => Promise<Summary>> {
  const { course, again, quick } = bench;
  const memory = bench.memory?.about(bench.memory.modules);
  if (memory === undefined || again) return (entry) => checkLesson(bench, entry);

  const { scripts } = await modulesOf(course);
  const shared = hashOf(
    JSON.stringify([course.folder, await course.course(), await course.references(), [...scripts], quick]),
  );
  const disk = callWitness();
  let testimony: Testimony = {};
  const typeCheck = createTypeCheck(bench.memory, (given) => (testimony = given));

  return async (entry) => {
    const recorded = hashesIn(join(course.folder, dirname(entry.path), "recorded"));
    const question = { passed: await course.lesson(entry), recorded, shared };
    const known = JSON.parse(String(memory.recall(question) ?? null)) as Passed | null;
    if (known !== null && disk.confirms(known.testimony)) return known.summary;
    testimony = {};
    const outcome = await checkLesson({ ...bench, typeCheck }, entry);
    if (!outcome.ok) return outcome;
    const summary = { ok: true, results: outcome.results.map(({ events }) => ({ events })) } as const;
    if (recorded !== null) memory.remember(question, JSON.stringify({ summary, testimony } satisfies Passed));
    return summary;
  };
}

const hashOf = (content: string | Buffer) => createHash("sha256").update(content).digest("base64url");

/** The paths and hashes of all files in a folder; null if one cannot be read. */
function hashesIn(folder: string): readonly string[] | null {
  try {
    return readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => !entry.isDirectory())
      .map(({ parentPath, name }) => join(parentPath, name))
      .map((path) => `${path} ${hashOf(readFileSync(path))}`);
  } catch {
    return null;
  }
}

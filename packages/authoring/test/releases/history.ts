/** Reads the lessons of the releases from Git's history. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { textsOf, type LessonIR } from "@lightcone/lessons";
import { openCourseAt, type Loaded } from "../../src/course/load.ts";
import { formatProblem } from "../../src/course/problem.ts";
import { course } from "../../src/folders.ts";

/** The released commits, the oldest first. */
export const releases = ["e2b1c9e", "03b44aab", "adc264d5", "aa3fb3c0", "5c29e7f09"];

export function valueOf<Value>(loaded: Loaded<Value>): Value {
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return loaded.value;
}

/** Parses only the wanted lessons of a release. */
export async function releasedLessons(
  release: string,
  isWanted: (slug: string) => boolean,
): Promise<LessonIR[]> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-release-"));
  try {
    execFileSync("tar", ["-xf", "-"], { cwd: folder, input: archiveOf(release) });
    const reader = openCourseAt(folder);
    const entries = textsOf(valueOf(await reader.course())).filter(({ slug }) => isWanted(slug));
    return (await Promise.all(entries.map(reader.lesson))).map(valueOf);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function archiveOf(release: string): Buffer {
  const args = ["archive", release, "content", ":!*/recorded/*", ":!content/labs"];
  try {
    return execFileSync("git", args, { cwd: dirname(course), maxBuffer: Infinity, stdio: "pipe" });
  } catch (cause) {
    const advice = "This test needs the whole history. In a shallow clone, run `git fetch --unshallow`.";
    throw new Error(`Git cannot read the release ${release}. ${advice}`, { cause });
  }
}

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { built } from "../../test/built.ts";
import { installation } from "../installation.ts";

/** Runs `list` in a folder without a course. The built-in course has one of the real lessons, and one of the labs. */
async function list(slug: string, args: readonly string[] = []) {
  const cwd = await mkdtemp(join(tmpdir(), "list-"));
  const course = await mkdtemp(join(tmpdir(), "built-in-"));
  onTestFinished(async () => {
    for (const folder of [cwd, course]) await rm(folder, { recursive: true });
  });
  const parts = [{ title: "Models", summary: "S.", lessons: [{ from: "lightcone", slug }] }];
  const labs = [{ from: "lightcone", slug: "raft" }];
  await writeFile(
    join(course, "course.json"),
    JSON.stringify({ title: "T", description: "D.", parts, labs }),
  );
  let printed = "";
  const print = (text: string) => void (printed += text);
  const status = await built.main(["list", ...args], {
    cwd,
    print,
    installation: { ...installation, course },
  });
  return { status, printed };
}

test("list prints the ids of lessons, exercises, labs and stages with their titles, outside of a course", async () => {
  const { status, printed } = await list("system-models");
  expect(printed).toMatch(/^Models\n {2}system-models {2,}\S.*\n {4}system-models\/[\w-]+ {2,}\S/);
  expect(printed).toMatch(/^Labs\n {2}raft {2,}\S.*\n(?: {4}.*\n)* {4}raft\/election {2,}\S/m);
  expect(status).toBe(0);
});

test("list reports a damaged course, and refuses an argument", async () => {
  expect(await list("none")).toEqual({ status: 1, printed: expect.stringContaining("no lesson `none`") });
  expect(await list("cap", ["cap"])).toMatchObject({ status: 2 });
});

/** Includes and copies the real lessons, as an instructor would. */
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { built } from "../../test/built.ts";
import { loadLesson } from "../../test/lessons.ts";

const table = `{
  "title": "Ours", "description": "A test.",
  "labs": [{ "from": "lightcone", "slug": "raft" }],
  "parts": [{ "title": "All", "summary": "All.", "lessons": [
    { "from": "lightcone", "slug": "raft" },
    { "from": "lightcone", "slug": "two-generals" }
  ] }]
}
`;

let cwd: string;
const read = (path: string) => readFile(join(cwd, path), "utf8");
const write = (path: string, text: string | Buffer) => writeFile(join(cwd, path), text);
beforeEach(async () => {
  cwd = await mkdtemp(join(tmpdir(), "reuse é "));
  await write("course.json", table);
});
afterEach(() => rm(cwd, { recursive: true }));

async function lightcone(line: string) {
  let printed = "";
  const status = await built.main(line.split(" "), { cwd, print: (text) => void (printed += text) });
  return `${status} ${printed}`;
}
async function lesson(slug: string) {
  const loaded = await loadLesson(cwd, slug);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.value;
}

test(
  "check warns about prerequisites, and no command edits an included lesson",
  { tags: "deep" },
  async () => {
    const checked = await lightcone("check");
    expect(checked).toMatch(/^0 ✓ raft {2}from Lightcone/);
    expect(checked).toContain("course.json:6:28  warning: `two-generals` builds on");
    expect(checked).toContain(
      "course.json:3:35  warning: the lab `raft` builds on Lightcone's lesson `raft-clients`",
    );
    expect(await lightcone("record --lesson two-generals --again")).toBe(
      "0 ✓ two-generals  from Lightcone, not run again\n",
    );
    expect(await lightcone("new exercise two-generals More")).toMatch(/^2 .*lightcone copy two-generals/);
    expect(await readdir(cwd)).toEqual(["course.json"]);
  },
);

test("a copy shows the same text even if ids collide, and is never overwritten", async () => {
  const { id } = (await lesson("two-generals")).mentions.find(({ element }) => element === "Term")!;
  await write("glossary.json", JSON.stringify({ [id]: { term: "Wort", definition: "Anders." } }));
  const { body } = await lesson("two-generals");
  expect(await lightcone("copy two-generals")).toMatch(/^0 Copied the lesson to lessons\/two-generals/);
  expect(await read("course.json")).toBe(
    table.replace('"two-generals"', '$&, "path": "lessons/two-generals/lesson.mdx"'),
  );
  expect(await lesson("two-generals")).toMatchObject({ body, reuse: "copied" });
  await write("lessons/two-generals/lesson.mdx", "Edited");
  expect(await lightcone("copy two-generals")).toMatch(/^2 .*already has its own lesson/);
  await write("course.json", table);
  expect(await lightcone("copy two-generals")).toMatch(/^2 .*exists already/);
  expect(await read("lessons/two-generals/lesson.mdx")).toBe("Edited");
});

test("a deleted copy can be made again", async () => {
  await lightcone("copy two-generals");
  const listed = await read("course.json");
  await rm(join(cwd, "lessons/two-generals"), { recursive: true });
  expect(await lightcone("copy two-generals")).toMatch(/^0 Copied/);
  expect(await read("course.json")).toBe(listed);
  expect(await lesson("two-generals")).toMatchObject({ reuse: "copied" });
});

test(
  "copy distinguishes labs from lessons, adds unlisted ones, and reads UTF-16",
  { tags: "deep" },
  async () => {
    await write("course.json", Buffer.from(`\uFEFF${table}`, "utf16le"));
    for (const name of ["lab raft", "store", "flp"]) expect(await lightcone(`copy ${name}`)).toMatch(/^0 /);
    const { labs, parts } = JSON.parse(await read("course.json"));
    expect([...labs, ...parts[0].lessons].map(({ path }) => path)).toEqual([
      "labs/raft",
      "labs/store",
      undefined,
      undefined,
      "lessons/flp/lesson.mdx",
    ]);
    expect(await lightcone("copy paxoss")).toMatch(/^2 .*Did you mean `paxos`/);
    expect(await lightcone("copy overload/one-queue")).toMatch(/^2 .*Did you mean `overload`/);
    expect(await lightcone("copy lab")).toMatch(/^2 Name one/);
  },
);

test("answers to included exercises are graded", { tags: "deep" }, async () => {
  const { id, solution, start } = (await lesson("two-generals")).exercises[0]!;
  await mkdir(join(cwd, "in"));
  const receipt = {
    format: "lightcone-receipt",
    version: 2,
    lesson: "two-generals",
    exercise: id,
    cells: [],
    seed: 1,
    budget: 1,
    packages: {},
    verdict: "",
  };
  for (const [student, { text }] of Object.entries({ solution, start }))
    await write(`in/receipt-${student}.json`, JSON.stringify({ ...receipt, student, answer: text }));
  const graded = await lightcone("grade in");
  expect(graded).toContain(`solution,${id},passes`);
  expect(graded).toContain(`start,${id},fails`);
});

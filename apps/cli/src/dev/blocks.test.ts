import {
  chmod,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  symlink,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { openBlocks } from "./blocks.ts";
import { replaceFile } from "./replace-file.ts";

const head = "---\ntitle: A\nsummary: S\nobjectives: [one]\n---\n\n";
const cell = (id: string, code: string, fence = "```") => `${fence}ts cell id=${id}\n${code}\n${fence}`;
const lessonWith = (code: string, fence?: string) =>
  `${head}${cell("first", "1 + 1;")}\n\nÜber  \n${cell("sum", code, fence)}\n\n<Exercise id="add" title="Add" graded>\n\nAdd.\n\n</Exercise>`;
const table = (...lessons: object[]) =>
  JSON.stringify({ title: "T", description: "D", parts: [{ title: "P", summary: "S", lessons }] });
const starter = "a/exercises/add/start.ts";
const solution = "a/exercises/add/solution.ts";

const solves = async (_: unknown, code: string) => code.includes("/* passes */");

let top: string;
let ask: ReturnType<typeof openBlocks>;
const pathOf = (name: string) => join(top, "course", name);
const read = (name = "a/lesson.mdx") => readFile(pathOf(name), "utf8");

async function write(name: string, content: string | Uint8Array) {
  await mkdir(dirname(pathOf(name)), { recursive: true });
  await writeFile(pathOf(name), content);
}

const save = (from: string, to: string, block: object = {}) =>
  ask({ lesson: "a", id: "sum", part: "cell", change: { from, to }, ...block });
const refusal = (words: string) => ({ kind: "refused", reason: expect.stringContaining(words) });

beforeEach(async () => {
  top = await mkdtemp(join(tmpdir(), "blocks "));
  await write("course.json", table({ slug: "a", path: "a/lesson.mdx" }));
  await write("a/lesson.mdx", lessonWith("1 + 1;"));
  await write(starter, "const add = 0;\n");
  await write(solution, "const add = 1;\n");
  await write("a/exercises/add/test.ts", "add;\n");
  ask = openBlocks({ course: pathOf(""), shownAs: "content", builtIn: pathOf("../built-in"), solves });
});
afterEach(() => rm(top, { recursive: true }));

const crlf = (text: string) => text.replaceAll("\n", "\r\n");

test.each([
  ["LF", (text: string) => Buffer.from(text)],
  ["CRLF and a byte order mark", (text: string) => Buffer.from(`\uFEFF${crlf(text)}\r\n`)],
  ["CR", (text: string) => Buffer.from(text.replaceAll("\n", "\r"))],
  ["UTF-16", (text: string) => Buffer.from(`\uFEFF${crlf(text)}`, "utf16le")],
  ["big-endian UTF-16", (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
])("a save changes only its cell, in a file with %s", async (_, encode) => {
  await write("a/lesson.mdx", encode(lessonWith("1 + 1;")));
  const code = '// $& é 😀\n\n"two";';
  expect(await save("1 + 1;", code)).toEqual({
    kind: "done",
    source: code,
    place: "content/a/lesson.mdx:13",
  });
  expect(await readFile(pathOf("a/lesson.mdx"))).toEqual(encode(lessonWith(code)));
  expect(await readdir(pathOf("a"))).toEqual(["exercises", "lesson.mdx"]);
});

test("with mixed line endings, each line that stays keeps its own", async () => {
  await write("a/lesson.mdx", lessonWith("1;\r\n2;\n3;\r\n4;\n5;\r"));
  await save("1;\n2;\n3;\n4;\n5;", "1;\n6;\n3;\n7;\n8;\n5;");
  expect(await read()).toBe(lessonWith("1;\r\n6;\n3;\r\n7;\n8;\n5;\r"));
});

test("code that contains a fence gets a longer one, and a cell can be emptied and filled", async () => {
  const code = "/*\n```ts cell id=inner\n  ````\n*/";
  expect(await save("1 + 1;", code)).toMatchObject({ kind: "done" });
  expect(await read()).toBe(lessonWith(code, "`````"));
  expect(await save(code, "")).toMatchObject({ kind: "done" });
  expect(await save("", "2;\n")).toMatchObject({ kind: "done" });
  expect(await read()).toBe(lessonWith("2;\n", "`````"));
});

test("the starter and the secret solution are saved to their files", async () => {
  await write(starter, "\uFEFF// Add.\r\nconst add = 0;");
  await save("// Add.\nconst add = 0;", "// Add.\nconst add = -1;\nadd;", { id: "add", part: "start" });
  expect(await read(starter)).toBe("\uFEFF// Add.\r\nconst add = -1;\r\nadd;");
  const block = { lesson: "a", id: "add", part: "solution" };
  expect(await ask(block)).toEqual({
    kind: "done",
    source: "const add = 1;\n",
    place: `content/${solution}`,
  });
  await save("const add = 1;\n", "const add = 2;\n", block);
  expect(await read(solution)).toBe("const add = 2;\n");
});

test("the solution of a lab is saved with the comments that divide it into stages", async () => {
  const staged = "export const a = 1;\nexport const b = 2; // @stage 1\n";
  await write(
    "course.json",
    JSON.stringify({ ...JSON.parse(await read("course.json")), labs: ["labs/set"] }),
  );
  await write("labs/set/lab.md", "---\ntitle: L\nsummary: S\nimports: []\n---\n");
  await write("labs/set/start.ts", "export const a = 0;\n");
  await write("labs/set/solution.ts", staged);
  await write("labs/set/stages/01-one/stage.md", "# One\n");
  await write("labs/set/stages/01-one/checks.ts", "export const checks = () => ({});\n");
  const block = { lesson: "labs/set", id: "answer", part: "solution" };
  expect(await ask(block)).toMatchObject({ source: staged });
  expect(await save(staged, `${staged}// @end\n`, block)).toEqual(refusal("solution.ts:3"));
  await save(staged, `${staged}1;\n`, block);
  expect(await read("labs/set/solution.ts")).toBe(`${staged}1;\n`);

  const start = (to: string) => save("export const a = 0;\n", to, { ...block, part: "start" });
  expect(await start("export const a = 1;\nexport const b = 2;\n1;")).toEqual(refusal("is the solution"));
  await start("export const a = -1;\n");
  expect(await read("labs/set/start.ts")).toBe("export const a = -1;\n");
});

test("the solution is never saved as the starter", async () => {
  const answer = await save("const add = 0;\n", "const add = 1;", { id: "add", part: "start" });
  expect(answer).toEqual(refusal("This code is the solution"));
});

test("other code that passes is not saved as the starter either, but as the solution", async () => {
  const code = "const add = 2; /* passes */\n";
  expect(await save("const add = 0;\n", code, { id: "add", part: "start" })).toEqual(
    refusal("passes the checks"),
  );
  await save("const add = 1;\n", code, { id: "add", part: "solution" });
  expect([await read(starter), await read(solution)]).toEqual(["const add = 0;\n", code]);
});

test("a block that has changed is never overwritten, and changes elsewhere in its file stay", async () => {
  await write("a/lesson.mdx", lessonWith("3;").replace("Über", "New\n\nwords"));
  const changed = await read();
  expect(await save("1 + 1;", "2;")).toMatchObject({ kind: "conflict", source: "3;" });
  expect(await read()).toBe(changed);
  await save("3;", "2;");
  expect(await read()).toBe(changed.replace("3;", "2;"));
});

test("of saves at the same time, a repeated one succeeds, a rival fails, and one of another cell is kept", async () => {
  const saves = [
    save("1 + 1;", "2;"),
    save("1 + 1;", "2;"),
    save("1 + 1;", "3;"),
    save("1 + 1;", "4;", { id: "first" }),
  ];
  expect((await Promise.all(saves)).map(({ kind }) => kind)).toEqual(["done", "done", "conflict", "done"]);
  expect(await read()).toBe(lessonWith("2;").replace("1 + 1;", "4;"));
});

test("a file that changes between reading and writing stays", async () => {
  expect(replaceFile(pathOf(starter), Buffer.from("older"), Buffer.from("new"))).toBe(false);
  expect(await read(starter)).toBe("const add = 0;\n");
  expect(await readdir(dirname(pathOf(starter)))).toHaveLength(3);
});

test("a saved file keeps its permissions", { tags: "posix" }, async () => {
  await chmod(pathOf("a/lesson.mdx"), 0o600);
  expect(await save("1 + 1;", "2;")).toMatchObject({ kind: "done" });
  expect((await stat(pathOf("a/lesson.mdx"))).mode & 0o777).toBe(0o600);
});

test.each([
  [{ lesson: "../course/a" }, "has no lesson"],
  [{ id: "gone" }, "has no cell"],
  [{ id: "../../../course.json", part: "start" }, "has no exercise"],
  [{ id: "add", part: "test" }, "names no block"],
  [{ path: "a/lesson.mdx" }, "names no block"],
  [{ change: { from: "1 + 1;", to: 2 } }, "names no block"],
  [{ change: { from: "1 + 1;", to: "1;\n'\ud800';" } }, "Line 2 of the code"],
])("a request with %j is refused", async (block, words) => {
  expect(await save("1 + 1;", "2;", block)).toEqual(refusal(words));
  expect(await read()).toBe(lessonWith("1 + 1;"));
});

test("a mistake in the lesson, old or new, is named and nothing is written", async () => {
  await write(solution, "const add = 1;\nconst secret = 2;\n");
  expect(await save("1 + 1;", "secret;")).toEqual(refusal("content/a/lesson.mdx:13: only the solution"));
  expect(await read()).toBe(lessonWith("1 + 1;"));
  await write("a/lesson.mdx", `${lessonWith("1 + 1;")}\n\n<Note>`);
  expect(await save("1 + 1;", "2;")).toEqual(refusal("content/a/lesson.mdx:"));
});

test("a lesson outside the course is not written, and neither is one that comes with Lightcone", async () => {
  const text = head + cell("sum", "1 + 1;");
  await write("../outside.mdx", text);
  await write("../built-in/course.json", table({ slug: "b", path: "b/lesson.mdx" }));
  await write("../built-in/b/lesson.mdx", text);
  await write("course.json", table({ slug: "a", path: "../outside.mdx" }, { slug: "b", from: "lightcone" }));
  expect(await save("1 + 1;", "2;")).toEqual(refusal("outside the course"));
  expect(await save("1 + 1;", "2;", { lesson: "b" })).toEqual(refusal("lightcone copy b"));
  expect([await read("../outside.mdx"), await read("../built-in/b/lesson.mdx")]).toEqual([text, text]);
});

test.each(["a", "a/lesson.mdx"])(
  "a link %s that leads out of the course is refused",
  { tags: "posix" },
  async (name) => {
    await rename(pathOf(name), pathOf("../moved"));
    await symlink(pathOf("../moved"), pathOf(name));
    expect(await save("1 + 1;", "2;")).toEqual(refusal("outside the course"));
    expect(await read()).toBe(lessonWith("1 + 1;"));
  },
);

test("a link to a solution is followed only within the course", { tags: "posix" }, async () => {
  const link = async (target: string) => {
    await write(target, "const add = 1;\n");
    await rm(pathOf(solution));
    await symlink(pathOf(target), pathOf(solution));
    return save("const add = 1;\n", "const add = 2;\n", { id: "add", part: "solution" });
  };
  expect(await link("../add.ts")).toEqual(refusal("outside the course"));
  expect(await link("node_modules/add.ts")).toEqual(refusal("part of a package"));
  expect(await link("shared/add.ts")).toMatchObject({ kind: "done" });
  expect(await read("shared/add.ts")).toBe("const add = 2;\n");
});

import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { textsOf } from "@lightcone/mdx";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { thisRelease } from "../compare/release.ts";
import { openCourseAt } from "../course/load.ts";
import { locateCompiled } from "../course/locate.ts";
import { recordedTexts } from "../recordings/recording.ts";
import { checksumProblems, libraryHashOf, writeChecksum } from "./checksum.ts";
import { recordingsForSite } from "./site-recordings.ts";

const cell = (fence: string, code: string) => `\`\`\`ts cell id=${fence}\n${code}\n\`\`\``;
const table = (lesson: object) =>
  JSON.stringify({
    title: "T",
    description: "D.",
    parts: [{ title: "P", summary: "S.", lessons: [lesson] }],
  });
const text = "a/lesson.mdx";
const files = {
  "course.json": table({ slug: "a", path: text }),
  "modules/tax.ts": "export const tax = 100;",
  "modules/unused.ts": "export const unused = 1;",
  [text]: [
    "---\ntitle: A\nsummary: Sums.\nobjectives: [add]\n---",
    '<Choice name="size" label="Size" options={["S", "XL"]} value="S" />',
    cell("price", "const price = 10;"),
    cell("sum record=choices", 'import { tax } from "course/tax";\nprice + tax + size.length;'),
    cell("alone seed=1", "6 * 7;"),
    cell('refusal expect-throws="sold out"', 'throw new Error("sold out");'),
    '<Exercise id="half" title="Half">\n\nHalve the price.\n\n</Exercise>\n',
  ].join("\n\n"),
  "a/exercises/half/start.ts": "const half: number = 0;",
  "a/exercises/half/solution.ts": "const half = price / 2;",
  "a/exercises/half/wrong-twice.ts": "/** That is twice the price. */\nconst half = price * 2;",
  "a/exercises/half/test.ts":
    'import { judge } from "lightcone/checkers/judge";\njudge({ "it is half": () => half * 2 === price });',
};

let root: string;
let folder: string;
async function write(path: string, content: string) {
  await mkdir(dirname(join(folder, path)), { recursive: true });
  await writeFile(join(folder, path), content);
}
async function edit(path: string, from: string, to: string) {
  const before = await readFile(join(folder, path), "utf8");
  expect(before).toContain(from);
  await write(path, before.replaceAll(from, to));
}

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), "publish-"));
  folder = join(root, "original");
  for (const [path, content] of Object.entries(files)) await write(path, content);
  const { status, printed } = await courseIn(folder, ["record"]);
  expect(status, printed.join("\n")).toBe(0);
});
beforeEach(async () => {
  folder = await mkdtemp(join(root, "copy-"));
  await cp(join(root, "original"), folder, { recursive: true });
});
afterAll(() => rm(root, { recursive: true }));

async function open() {
  const course = openCourseAt(folder, { cwd: folder });
  const lesson = await course.lesson(textsOf((await course.course()).value)[0]);
  expect(lesson.problems).toBeUndefined();
  return { course, lesson: lesson.value };
}

async function outdated() {
  const { course, lesson } = await open();
  return (await checksumProblems(course, lesson)).map(({ file }) => file);
}

async function build(stallSeconds = 60) {
  let printed = "";
  const print = (more: string) => void (printed += more);
  const context = { course: folder, print, locate: locateCompiled, stallSeconds };
  const texts = await recordingsForSite(context, [(await open()).lesson], "");
  const shown = Object.entries(texts).map(([file, json]) => [
    /recorded\/(.*)\.json/.exec(file)![1],
    JSON.parse(json),
  ]);
  return { printed, shown: Object.fromEntries(shown) };
}

test("other prose, line ends and layout are no reason to run a cell", async () => {
  await edit(text, "Sums.", "More sums.");
  await edit("a/recorded/sum.json", "\n  ", "\n\t");
  for (const path of [text, "a/recorded/checksum.txt", "a/exercises/half/wrong-twice.ts"])
    await edit(path, "\n", "\r\n");
  await edit("modules/unused.ts", "1", "2");
  expect(await build()).toMatchObject({ printed: "", shown: { sum: { outputs: [{ text: "111" }] } } });
});

test.each([
  ["a cell", () => edit(text, "6 * 7", "6 * 8")],
  ["a seed", () => edit(text, "seed=1", "seed=2")],
  ["a budget", () => edit(text, "seed=1", "seed=1 budget=5")],
  ["the value of an input", () => edit(text, 'value="S"', 'value="XL"')],
  ["another option", () => edit(text, '"XL"', '"XXL"')],
  ["a module", () => edit("modules/tax.ts", "100", "200")],
  ["the library", () => write("library.ts", "export const library = {};")],
  ["a solution", () => edit("a/exercises/half/solution.ts", "/ 2", "* 0.5")],
  ["a test", () => edit("a/exercises/half/test.ts", "===", ">=")],
  ["a wrong answer", () => edit("a/exercises/half/wrong-twice.ts", "* 2", "* 3")],
  ["a recording", () => edit("a/recorded/alone.json", "42", "41")],
  ["the set of recordings", () => rm(join(folder, "a/recorded/choices/sum.1.json"))],
])("a change of %s makes the recordings outdated", async (_, change) => {
  expect(await outdated()).toEqual([]);
  await change();
  expect(await outdated()).toEqual(["a/recorded/checksum.txt"]);
});

test("an unrecorded lesson gets what record would write, and its folder stays as it is", async () => {
  const { shown: recorded } = await build();
  await rm(join(folder, "a/recorded"), { recursive: true });
  const { shown, printed } = await build();
  expect(Object.keys(shown).sort()).toEqual(Object.keys(recorded).sort());
  expect(recorded).toMatchObject(shown);
  expect(printed).toMatch(/^- a {2}Computing its outputs.*record --lesson a`\.\n$/);
  expect(await readdir(join(folder, "a"))).not.toContain("recorded");
});

test("recordings of an earlier release have no checksum, and are not trusted", async () => {
  await rm(join(folder, "a/recorded/checksum.txt"));
  await edit(text, "price = 10", "price = 20");
  expect((await build()).shown).toMatchObject({
    sum: { outputs: [{ text: "121" }] },
    "choices/sum.1": { outputs: [{ text: "122" }] },
  });
});

test.each([
  ["throws", 'price = JSON.parse("{")'],
  ["needs itself", "price = half"],
])("a cell that %s fails the build, at its line", async (_, code) => {
  await edit(text, "price = 10", code);
  await expect(build()).rejects.toThrow(/a\/lesson\.mdx:10:\d+ {2}(?!warning)/);
});

test("an error with only one of the recorded choices fails the build", async () => {
  await edit(text, "price + tax", 'if (size === "XL") throw new Error("too large");\nprice + tax');
  await expect(build()).rejects.toThrow('with size = "XL", cell `sum` fails');
});

test("the recording of a declared error excuses no other one", async () => {
  await edit(text, 'throw new Error("sold out");', 'JSON.parse("{");');
  await expect(build()).rejects.toThrow("a/lesson.mdx:23:");
});

test("a declared error that another release worded differently does not fail the build", async () => {
  await edit(text, 'Error("sold out")', 'Error("none left")');
  await edit("a/recorded/refusal.json", `"release": "${thisRelease}"`, '"release": "1.0.0"');
  expect((await build()).shown.refusal.error.message).toContain("none left");
});

test("a recorded error fails the build, although its checksum fits", async () => {
  await edit(text, ' expect-throws="sold out"', "");
  const { course, lesson } = await open();
  await writeChecksum({ course, libraryHash: libraryHashOf(course) }, lesson);
  expect(await outdated()).toEqual([]);
  await expect(build()).rejects.toThrow(/a\/lesson\.mdx:23:\d+ {2}.*sold out/);
});

test("a cell that hangs fails the build", { tags: "deep" }, async () => {
  await edit(text, "price = 10;", "price = 10;\nwhile (price > 0);");
  await expect(build(2)).rejects.toThrow("The cell ran for 2 s");
});

test("a solution that fails its test fails the build", { tags: "deep" }, async () => {
  await edit("a/exercises/half/solution.ts", "/ 2", "/ 3");
  await expect(build()).rejects.toThrow("a/exercises/half/solution.ts");
});

test("a recording of a newer release is refused", async () => {
  await edit("a/recorded/sum.json", '"version": 2', '"version": 99');
  await expect(build()).rejects.toThrow("this recording has version 99");
});

test("an included lesson runs only if the course has its own library", async () => {
  await write("course.json", table({ from: "lightcone", slug: "cap" }));
  const built = await build();
  expect(built.printed).toContain("`cap` builds on Lightcone's lesson `system-models`");
  expect(built.printed).not.toContain("Computing");
  expect(built).toMatchObject({ shown: { "cut-the-cable": { error: null } } });
  await write("library.ts", 'throw new Error("broken");');
  await expect(build()).rejects.toThrow("cannot be loaded");
});

test.for(["e2b1c9e", "03b44aab"])(
  "a lesson of release %s keeps its outputs and its feedback",
  { tags: "deep" },
  async (release) => {
    for (const part of ["all-releases", release])
      await cp(join(import.meta.dirname, "../../test/fixtures/upgrades", part), folder, { recursive: true });
    // The step in the changelog of 2.0.0.
    for (const path of await readdir(folder, { recursive: true }))
      if (/\.(?:ts|mdx)$/.test(path))
        await write(
          path,
          (await readFile(join(folder, path), "utf8")).replaceAll("@lightcone/", "lightcone/"),
        );
    const { course, lesson } = await open();
    const recorded = await recordedTexts(course, lesson);
    const { shown, printed } = await build();
    expect(printed).toMatch(/^- outputs {2}Computing.*\n$/);
    expect(Object.keys(shown).sort()).toEqual([...recorded.keys()].sort());
    const exercise = `exercises/${lesson.exercises[0].id}`;
    const names = Object.keys(JSON.parse(recorded.get(exercise)).wrong);
    expect(Object.keys(shown[exercise].wrong)).toEqual(names);
    expect(new Set(names.map((name) => shown[exercise].patterns[name])).size).toBe(names.length);
  },
);

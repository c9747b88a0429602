/** Uses the real compiler in courses outside of this repository. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { appendFile, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { built } from "../../test/built.ts";
import { refreshGenerated } from "./generated-folder.ts";

let cwd: string;
beforeEach(async () => void (cwd = await mkdtemp(join(tmpdir(), "editor é "))));
afterEach(() => rm(cwd, { recursive: true }));

const read = (path: string) => readFile(join(cwd, path), "utf8");
async function write(path: string, text: string) {
  await mkdir(dirname(join(cwd, path)), { recursive: true });
  await writeFile(join(cwd, path), text);
}

async function lightcone(line: string, status = 0) {
  let printed = "";
  const print = (text: string) => void (printed += text);
  expect(await built.lightcone(line.split(" "), { cwd, print }), printed).toBe(status);
  return printed;
}

/** The file and the code of each error. The native compiler takes a quarter of the time; the proof of the package runs the other one. */
function tsc(...args: string[]): string[] {
  const manifest = createRequire(import.meta.url).resolve("typescript-native/package.json");
  const compiler = join(manifest, "../bin/tsc");
  const plain = ["--pretty", "false"]; // Nx forces colors, which change the form of the errors
  const { stdout, stderr } = spawnSync(process.execPath, [compiler, ...plain, ...args], {
    cwd,
    encoding: "utf8",
  });
  expect(stderr).toBe("");
  return stdout.match(/^\S.*/gm)?.map((line) => line.replace(/\(\d.*? (TS\d+):.*/, " $1")) ?? [];
}

const clocks = "lessons/clocks/lesson.mdx";
const double = "lessons/clocks/exercises/double";
const patient = "lessons/first-lesson/exercises/patient-enough";

test("everything that `new` and `copy` write passes tsc, and each exercise has the types of its own lesson", async () => {
  const lines = [
    "new .",
    "new lesson Clocks",
    "new exercise clocks Double",
    "new drill clocks Reads",
    "new lab Set",
  ];
  for (const line of [...lines, "copy remote-calls"]) await lightcone(line);

  await write("modules/nodes.ts", "export const nodes = 3;\n");
  const cell =
    'import { nodes } from "course/nodes";\ntype Box<T> = { value: T };\nconst talk: Box<number> = { value: nodes };';
  await appendFile(join(cwd, clocks), `\n\`\`\`ts cell id=more\n${cell}\n\`\`\`\n`);
  await refreshGenerated({ course: cwd, cwd }, [clocks]);
  await appendFile(
    join(cwd, double, "start.ts"),
    "const box: Box<number> = talk;\nshow(box.value.toFixed());\n",
  );
  await appendFile(join(cwd, double, "test.ts"), 'doubleAnswer("2");\n');
  await appendFile(join(cwd, double, "solution.ts"), "patienceFor(1);\n");
  await appendFile(join(cwd, patient, "test.ts"), 'talk(patienceMs, "50");\n');
  await appendFile(
    join(cwd, "labs/set/setting.ts"),
    'import { nodes } from "course/nodes";\nnodes.length;\n',
  );
  // The planted mistakes are the only ones.
  expect(tsc("--skipLibCheck", "false")).toEqual([
    "labs/set/setting.ts TS2339",
    `${double}/solution.ts TS2304`,
    `${double}/test.ts TS2345`,
    `${patient}/test.ts TS2345`,
  ]);
});

test("every snippet passes `check` with its defaults, and `record` restores the generated folder", async () => {
  await lightcone("new .");
  const snippets: Record<string, { body: string[] }> = JSON.parse(
    await read(".vscode/lightcone.code-snippets"),
  );
  const texts = Object.values(snippets).map(({ body }) => {
    const defaults = new Map<string, string>();
    return body
      .join("\n")
      .replace(/\$\{(\d)(?::([^}]*)|\|([^,]*)[^}]*)\}/g, (_, place, text, choice) =>
        defaults.set(place, text ?? choice).get(place)!,
      )
      .replace(/\$(\d)/g, (_, place) => defaults.get(place)!);
  });
  const usesInputs = "```ts cell id=inputs\n[delayMs, quorum, isLossy];\n```";
  const lesson = ["---\ntitle: All\nsummary: All snippets.\n---", ...texts, usesInputs].join("\n\n");
  await rm(join(cwd, "lessons"), { recursive: true });
  await rm(join(cwd, ".lightcone"), { recursive: true });
  await write("lessons/first-lesson/lesson.mdx", `${lesson}\n`);
  await lightcone("record");
  expect(await lightcone("check")).toMatch(/^✓ first-lesson {2}6 cells, \d+ events\n$/);

  const elements = await read(".lightcone/elements.d.ts");
  expect(elements).toMatch(/Slider\(attributes[^}]*`min=\{0\}`.*\n {4}min: number;/);
  const { default: plugin } = createRequire(join(cwd, "tsconfig.json"))(
    JSON.parse(await read("tsconfig.json")).mdx.plugins[0],
  );
  expect(plugin).toBeTypeOf("function");
});

const parts = [{ title: "P", summary: "S", lessons: [{ slug: "a", path: "a.mdx" }] }];
async function writeCourse(folder: string) {
  await write(`${folder}/course.json`, JSON.stringify({ id: "a", title: "T", description: "D", parts }));
  await write(`${folder}/a.mdx`, "---\ntitle: A\nsummary: B.\n---\n");
}

/** Its test needs a name of the lesson, but not the library, whose sources take the compiler seconds. */
async function addExercise() {
  await lightcone("new exercise a Double");
  await writeFile(join(cwd, "exercises/double/test.ts"), "show(doubleAnswer(2));\n");
}

test("an existing course gets the files only on request, and keeps its own settings", async () => {
  await writeCourse(".");
  await addExercise();
  expect(existsSync(join(cwd, ".lightcone"))).toBe(false);

  const own = {
    "tsconfig.json": '\uFEFF{\r\n  // mine\r\n  "files": []\r\n}',
    ".vscode/extensions.json": '{\n  "recommendations": ["a" "b"]\n}',
    ".vscode/lightcone.code-snippets": "{}",
  };
  for (const [path, text] of Object.entries(own)) await write(path, text);
  expect(await lightcone("editor", 1)).toMatch(
    /^Added settings to .vscode\/settings.json.\ntsconfig.json is your own[^]*"extends"[^]*✗ .vscode\/extensions.json:2: this is not JSON/,
  );
  for (const [path, text] of Object.entries(own)) expect(await read(path)).toBe(text);

  for (const path of Object.keys(own)) await rm(join(cwd, path));
  await lightcone("editor");
  expect(await lightcone("editor")).toBe("✓ The schemas and types in .lightcone are up to date.\n");
  expect(tsc()).toEqual([]);
});

test("a lesson keeps its names while it has a mistake, and loses them when it is removed", async () => {
  await writeCourse(".");
  await addExercise();
  await lightcone("editor");
  await appendFile(join(cwd, "a.mdx"), "\n<Quiz\n");
  expect(await lightcone("editor", 1)).toMatch(/^✗ Some types are missing[^]*a\.mdx:\d/);
  expect(tsc()).toEqual([]);
  await write("course.json", (await read("course.json")).replace('"slug":"a"', '"slug":"b"'));
  await lightcone("editor", 1);
  expect(existsSync(join(cwd, ".lightcone/lessons/a"))).toBe(false);
});

test("a translator gets a file, keeps the work in it, and copies it when it is half done", async () => {
  const todo = "translations.todo.json";
  await writeCourse(".");
  await write("course.json", JSON.stringify({ ...JSON.parse(await read("course.json")), language: "fr" }));
  expect(await lightcone("editor")).toContain("rename the file to translations.json");
  const begun = (await read(todo)).replace('"question.check": "TODO: Check"', '"question.check": "Vérifier"');
  await write(todo, begun);
  for (const command of ["editor", "check"])
    expect(await lightcone(command)).toMatch(
      /`fr` has no translated messages[^]*1 changed message that the course does not use/,
    );
  expect(await read(todo)).toBe(begun);

  await write("translations.json", begun);
  expect(await lightcone("editor")).toMatch(/`fr` lacks[^]*Removed translations.todo.json/);
  expect(existsSync(join(cwd, todo))).toBe(false);
  expect(await read("translations.json")).toBe(begun);
});

test("a folder that cannot be written causes only a warning", async () => {
  await writeCourse(".");
  await lightcone("editor");
  await rm(join(cwd, ".lightcone"), { recursive: true });
  await write(".lightcone", "");
  expect(await lightcone("new lesson B")).toMatch(/^Created.*\nwarning: .* .lightcone cannot be written/);
});

test("the courses of a site share the editor's settings, and have their own modules", async () => {
  await writeCourse("old");
  await write("courses.json", '{ "$schema": "s.json", "title": "S", "courses": ["old"] }');
  await lightcone("new course Fresh");
  expect(JSON.parse(await read("courses.json")).$schema).toBe("s.json");
  await lightcone("editor");
  for (const { url } of JSON.parse(await read(".vscode/settings.json"))["json.schemas"])
    expect(JSON.parse(await read(url))).toHaveProperty("$schema");
  await write("old/modules/nodes.ts", "export const nodes = 3;\n");
  for (const name of ["old", "fresh"])
    await write(`${name}/modules/all.ts`, 'export * from "course/nodes";\n');
  expect([tsc("-p", "old"), tsc("-p", "fresh")]).toEqual([[], ["fresh/modules/all.ts TS2307"]]);
});

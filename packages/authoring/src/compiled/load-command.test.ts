import { spawnSync } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const packages = join(import.meta.dirname, "../../..");
const bin = join(packages, "authoring/bin/course.mjs");

const history = join(packages, "authoring/src/fixtures/histories/explained.json");

/** Writes the address of each module that Node loads on its own line. */
const hooks = `
  import { writeSync } from "node:fs";
  export function load(url, context, next) {
    if (url.startsWith("file:")) writeSync(2, url + "\\n");
    return next(url, context);
  }`;
const program = (code: string) => `data:text/javascript,${encodeURIComponent(code)}`;
const listen = program(
  `import { register } from "node:module"; register(${JSON.stringify(program(hooks))});`,
);

/**
 * Runs the command. Returns its exit status, the first printed line, and the loaded files, seen from the folder `packages`.
 * The files are sorted, because Node loads the imports of a module concurrently.
 */
function run(args: readonly string[], cwd = packages) {
  const { status, stdout, stderr } = spawnSync(process.execPath, ["--import", listen, bin, ...args], {
    cwd,
    encoding: "utf8",
  });
  const paths = stderr
    .trim()
    .split("\n")
    .filter((line) => !/^\[\d+ s\] /.test(line)) // on a busy machine, check-history reports its progress
    .map((url) => relative(packages, fileURLToPath(url)).replaceAll("\\", "/"));
  return { status, told: stdout.split("\n")[0], loaded: paths.sort() };
}

test("help and error messages are printed before any package, TypeScript or source of the workspace is loaded", () => {
  const loaded = [
    "bin/course",
    "src/arguments",
    "src/closed-pipes",
    "src/help",
    "src/histories/history-arguments",
    "src/reproduce/reproduce-arguments",
    "src/sweep/sweep-arguments",
  ];
  const alone = { loaded: loaded.map((name) => `authoring/${name}.mjs`) };
  const about = "Checks and records the lessons of the course, and judges receipts and recorded histories.";
  expect(run(["--help"])).toEqual({ status: 0, told: about, ...alone });
  expect(run(["help"])).toEqual({ status: 0, told: about, ...alone });
  expect(run(["chekc"])).toEqual({ status: 2, told: 'There is no command "chekc".', ...alone });
  expect(run(["check", "--lesson"])).toMatchObject({ status: 2, ...alone });
});

test("the copy has every module that cells may import, and checks a history without loading the modules for lessons", () => {
  const address = (path: string) => JSON.stringify(pathToFileURL(join(packages, path)).href);
  const code = `
    const { findCopy } = await import(${address("authoring/src/compiled/load-command.mjs")});
    const { locate } = await findCopy(${JSON.stringify(packages)});
    const { library, names } = await import(locate(${JSON.stringify(join(packages, "../content/library.ts"))}));
    await library.load(names);
    const doors = library.doors({ spend() {} }, (work) => work);
    console.log(JSON.stringify([names.length > 30, names.every((name) => Object.keys(doors[name]).length > 0)]));`;
  const args = ["--input-type=module", "--eval", code];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect({ stdout, stderr }).toEqual({ stdout: "[true,true]\n", stderr: "" });

  const { status, loaded } = run(["check-history", history]); // the copy exists now
  expect(status).toBe(0);
  expect(loaded.filter((path) => /node_modules\/(?!\.cache)|\.ts$/.test(path))).toEqual([]);
});

test("the sources run if no copy can be made, here because of a syntax error in a module of the course", async () => {
  const course = await mkdtemp(join(tmpdir(), "course-"));
  onTestFinished(() => rm(course, { recursive: true }));
  await mkdir(join(course, "content"));
  await writeFile(join(course, "content/course.json"), "{}");
  await writeFile(join(course, "content/claims.ts"), "export const claims = [;");
  const { status, loaded } = run(["check-history", history], course);
  expect(status).toBe(0);
  expect(loaded).toContain("authoring/src/histories/check-history.ts");
});

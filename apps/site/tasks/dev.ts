// @ts-check
/**
 * `npm run dev`: the site while you write. Next watches the files that it bundles. This script watches the others, and tells Next
 * about changes by rewriting `changes.json`, which every page imports. After a change in a package it rebuilds the sandbox document
 * and the modules for cells, and open pages use them. After a change in a lesson's cells it records the lesson again in the
 * background, so the outputs on the page become current. It records nothing after a change in a package, because unfinished work
 * would overwrite the outputs of every lesson.
 */
import { spawn } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { buildModules } from "../../../packages/site-builder/src/cell-modules/build-modules.ts";
import { buildSandbox } from "../../../packages/site-builder/src/cell-modules/build-sandbox.ts";
import { site } from "../../../packages/site-builder/src/folders.ts";
import { writeNotices } from "../../../packages/site-builder/src/compile/notices.ts";
import { onChange, repeatable } from "../../../packages/site-builder/src/serve/watch.ts";

const workspace = join(site, "../..");
const content = join(workspace, "content");
/** The course that the pages show. Only the course of this repository is recorded again. */
const course = resolve(process.env.LIGHTCONE_COURSE ?? content);
const generated = join(site, "public/generated");

const sandbox = repeatable("sandbox", async () => {
  await buildSandbox({ outDir: join(generated, "sandbox"), dev: true });
  await tellNext();
});
const doors = repeatable("doors", async () => {
  await buildModules({ outDir: generated, dev: true });
  await tellNext();
});
const record = repeatable("recording", recordPending);

await mkdir(generated, { recursive: true });
await Promise.all([sandbox(), doors(), writeNotices(site, join(site, ".next/notices.json"))]);
const next = createRequire(import.meta.url).resolve("next/dist/bin/next");
const server = spawn(process.execPath, [next, "dev", "--port", process.env.PORT ?? "4321"], {
  cwd: site,
  env: { ...process.env, LIGHTCONE_COURSE: course, NEXT_TELEMETRY_DISABLED: "1" },
  stdio: "inherit",
});

/** Sources of the sandbox document. */
const inSandbox = /^(cell-library|sandbox|runtime|notebook|simulation)\/src\//;
/** Sources of the modules that cells may import. */
const inCells = /^(cell-library|simulation|checkers|protocols|matrix)\/(src\/|evidence\/|package\.json$)/;
const isLesson = (/** @type {string} */ path) => path.endsWith("/lesson.mdx");

/** The last known cells of each lesson, by the lesson's file. */
const cells = new Map(lessonFiles().map((path) => [path, cellsOf(path)]));
/** Lessons whose cells have changed since they were recorded. */
const pending = new Set();

const watchers = [
  onChange(join(workspace, "packages"), (path) => {
    if (path.includes(".test.")) return;
    if (inSandbox.test(path)) void sandbox();
    if (inCells.test(path)) void doors();
  }),
  onChange(course, () => void tellNext()),
  onChange(content, (path) => {
    if (!isLesson(path) || !existsSync(join(content, path)) || cells.get(path) === cellsOf(path)) return;
    cells.set(path, cellsOf(path));
    pending.add(path);
    void record();
  }),
];

server.once("exit", (code) => {
  for (const end of watchers) end();
  process.exitCode = code ?? 0;
});
for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM"]))
  process.on(signal, () => server.kill(signal));

/** Makes Next render open pages again, because a module has changed. */
async function tellNext() {
  await writeFile(join(generated, "changes.json"), `{ "at": ${Date.now()} }\n`);
}

function lessonFiles() {
  const files = readdirSync(content, { recursive: true, encoding: "utf8" });
  return files.map((path) => path.replaceAll("\\", "/")).filter(isLesson);
}

/** The source text of a lesson's cells. @param {string} path */
function cellsOf(path) {
  const text = readFileSync(join(content, path), "utf8");
  return (text.match(/^ *```ts cell[^]*?^ *```/gm) ?? []).join("\n");
}

/** Records the waiting lessons. Their problems are printed, and the page shows them, too. */
async function recordPending() {
  /** @typedef {{ slug: string, path: string }} Lesson */
  /** @type {{ opening?: Lesson | null, parts: { lessons: Lesson[] }[] }} */
  const { opening, parts } = JSON.parse(
    readFileSync(join(content, "course.json"), "utf8").replace(/^\uFEFF/, ""),
  );
  const lessons = [...(opening ? [opening] : []), ...parts.flatMap((part) => part.lessons)];
  const waiting = lessons.filter(({ path }) => pending.has(path));
  pending.clear();
  for (const { slug } of waiting)
    await run(["packages/authoring/bin/course.mjs", "record", "--lesson", slug]);
}

/** Runs a Node program of the workspace. Rejects with its output if it fails. @param {string[]} command */
function run(command) {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, command, { cwd: workspace, stdio: ["ignore", "pipe", "pipe"] });
    let said = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (said += chunk));
    child.once("error", reject);
    child.once("exit", (code) => (code === 0 ? resolve(undefined) : reject(new Error(said.trim()))));
  });
}

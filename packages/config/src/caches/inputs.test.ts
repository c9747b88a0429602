/** Compares the files that Nx hashes for each cached task with the files that the task uses. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { expect, test } from "vitest";
import { layerOf } from "../../layers.mjs";
import { testProjects } from "../../test-projects.mjs";
import { root } from "../root.ts";
import { full, quick } from "../test-run/parts.ts";
import { traceModules } from "./used-files.ts";

type Task = { id: string; command: string; folder: string; files: string[]; runtime: string[] };

const node = (...args: string[]) =>
  execFileSync(process.execPath, args, { cwd: root, encoding: "utf8", maxBuffer: Infinity });

// The command is a later layer, so only this test reads its sources.
const { sourceFiles, sourceHash } = await import(
  /* @vite-ignore */ join(root, "packages/cli/build/sources.mjs")
);
const commandSources: string[] = sourceFiles();
const lightcone = "packages/cli/bin/lightcone.mjs";
const commandHash = "packages/cli/build/hash.mjs";

const cached: Task[] = JSON.parse(node("--import", "tsx/esm", join(import.meta.dirname, "print-tasks.ts")));
const taskNamed = (name: string) => cached.find(({ id }) => id === name)!;

// This task hashes every file. A second listing could differ, because other tests create files meanwhile.
const { files } = taskNamed("lightcone:format");
const matching = (pattern: RegExp) =>
  files.filter((path) => pattern.test(path) && !path.includes("/fixtures/"));
const sources = (pattern: RegExp) => matching(pattern).filter((path) => !/\.test(-d)?\./.test(path));
const testsIn = (folder: string) => matching(new RegExp(`^${folder}/.*\\.(test|spec)\\.tsx?$`));

const isAmong = (path: string, patterns: string[]) =>
  patterns.some((pattern) => posix.matchesGlob(path, pattern));
const testsOfProjects = testProjects.map(({ name, include, exclude }) => [
  `lightcone:test-${name}`,
  matching(/\.test\./).filter((path) => isAmong(path, include) && !isAmong(path, exclude)),
]);

/** The modules that a task gives to a tool, which neither its command nor an import shows. */
const givenToTools: Record<string, string[]> = {
  ...Object.fromEntries(testsOfProjects),
  "lightcone:lint": ["packages/config/lint/plugin.mjs"],
  "@lightcone/site:build": [lightcone],
  "@lightcone/site:build-under-course": [lightcone],
  "@lightcone/site-e2e:sites": [lightcone],
  "@lightcone/site:compile": sources(/^apps\/site\/(app\/.*\.tsx?|[^/]+\.(ts|mjs))$/),
  "@lightcone/site:cell-modules": sources(
    /^(apps\/site\/sandbox|packages\/((cell-library|matrix|protocols|sandbox|services)\/src|site-builder\/src\/service-worker))\/.*\.ts$/,
  ),
};

function firstModules({ id, command, folder }: Task): string[] {
  const cwd = posix.join(folder, /^cd (\S+)/.exec(command)?.[1] ?? "");
  const tag = /--grep (\S+)/.exec(command)?.[1] ?? "";
  const hasTag = (path: string) => readFileSync(join(root, path), "utf8").includes(tag);
  return [
    ...(command.match(/\S+\.(ts|mjs)\b/g) ?? []).map((path) => posix.join(cwd, path)),
    ...(command.startsWith("vitest") ? ["vitest.config.ts", ...testsIn(folder)] : []),
    ...(command.startsWith("playwright")
      ? [`${folder}/playwright.config.ts`, ...testsIn(folder).filter(hasTag)]
      : []),
    ...(givenToTools[id] ?? []),
  ].filter((path) => files.includes(path));
}

function unhashed(task: Task, used: readonly string[]): string[] {
  const hashed = new Set([
    ...task.files,
    ...(task.runtime.includes(`node ${commandHash}`) ? commandSources : []),
  ]);
  return used.filter((path) => !hashed.has(path));
}

/** The other tasks hash the whole workspace. */
const selective = cached.filter((task) => unhashed(task, files).length > 0);
const usedBy = await traceModules(selective.flatMap(firstModules), files);

function missedBy(task: Task): string[] {
  const used = usedBy(firstModules(task));
  const startsCommand = used.includes(lightcone);
  const ofCommand = startsCommand ? commandSources.filter((path) => !path.startsWith("node_modules/")) : [];
  return unhashed(task, ["package-lock.json", ...used, ...ofCommand]);
}

test.each(selective)("$id runs again if a file that it uses changes", (task) => {
  expect(firstModules(task), "add the task's modules to `givenToTools`").not.toEqual([]);
  const missed = missedBy(task);
  const readsMissed = (path) => usedBy([path]).some((used) => missed.includes(used));
  const readers = missed.length > 0 ? firstModules(task).filter(readsMissed) : [];
  const advice =
    `These files are used by ${readers.slice(0, 5).join(", ")}. Name a test NAME.manual.test.ts if it reads a guide, and ` +
    "NAME.content.test.ts if it reads a lesson. Otherwise, add the files to the task's inputs";
  expect(missed, advice).toEqual([]);
});

test.each([
  ["@lightcone/site:cell-modules", "services"],
  ["@lightcone/site:compile", "histories"],
  ["@lightcone/site:build", "authoring"],
  ["@lightcone/site-e2e:e2e-lessons", "content"],
  ["lightcone:lessons", "runtime"],
  ["lightcone:test-core", "recorder"],
])("the comparison notices if %s misses the package %s", (id, name) => {
  const task = taskNamed(id);
  const broken = { ...task, runtime: [], files: task.files.filter((path) => layerOf(path)?.name !== name) };
  expect(missedBy(broken).map((path) => layerOf(path)?.name)).toContain(name);
});

test.each(["lint", "typecheck", "api"])(
  "%s hashes all code, and the JSON that packages may import",
  (target) => {
    const code = matching(/\.[cm]?[jt]sx?$|^(apps|packages)\/.*\.json$/);
    expect(unhashed(taskNamed(`lightcone:${target}`), code)).toEqual([]);
  },
);

test("Nx gets the hash under which the command is built", () => {
  expect(node(commandHash).trim()).toBe(sourceHash());
});

test("a changed protocol or lesson compiles no page", () => {
  const { files: hashed } = taskNamed("@lightcone/site:compile");
  expect(hashed.filter((path) => /^(content|packages\/protocols\/src)\//.test(path))).toEqual([]);
});

test.each([
  ["docs/grading.md", ["format", "site", "test-manual", "test-repository"]],
  [
    "content/lessons/03-impossibility/05-cap/lesson.mdx",
    ["claims", "format", "lessons", "main-lessons", "site", "test-content", "test-repository"],
  ],
])("a corrected word in %s reruns only what reads it", (path, readers) => {
  const targets = new Set(quick.parts.flatMap((part) => part.targets));
  const rerun = cached.filter((task) => task.files.includes(path)).map(({ id }) => id.split(":")[1]);
  expect(rerun.filter((target) => targets.has(target)).sort()).toEqual(readers);
});

// A mistyped name is no error for Nx, but it would test nothing.
test.each([...quick.parts, ...full.parts])(
  "the part $name names only existing tasks",
  ({ projects, targets }) => {
    const exists = (project, target) =>
      taskNamed(`${project}:${target}`) ?? taskNamed(`@lightcone/${project}:${target}`);
    expect(targets.filter((target) => !projects.some((project) => exists(project, target)))).toEqual([]);
    expect(projects.filter((project) => !targets.some((target) => exists(project, target)))).toEqual([]);
  },
);

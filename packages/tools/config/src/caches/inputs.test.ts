/** Compares the files that Nx hashes for each cached task with the files that the task uses. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, posix } from "node:path";
import { expect, test } from "vitest";
import { layerOf } from "../../layers.mjs";
import { testProjects } from "../../test-projects.mjs";
import { root } from "../root.ts";
import { filesQuotedIn, traceModules } from "./used-files.ts";

type Task = {
  id: string;
  command: string;
  folder: string;
  files: string[];
  runtime: string[];
  runsAfter: string[];
};

const node = (...args: string[]) =>
  execFileSync(process.execPath, args, { cwd: root, encoding: "utf8", maxBuffer: Infinity });

// The command is a later layer, so only this test reads its sources.
const { sourceFiles, sourceHash } = await import(/* @vite-ignore */ join(root, "apps/cli/build/sources.mjs"));
const commandSources: string[] = sourceFiles();
const lightcone = "apps/cli/bin/lightcone.mjs";
const commandBuild = "apps/cli/build/build.mjs";
const commandHash = "apps/cli/build/hash.mjs";

const { cached, groups }: { cached: Task[]; groups: Record<string, string[]> } = JSON.parse(
  node(join(import.meta.dirname, "print-tasks.ts")),
);
const taskNamed = (name: string) => cached.find(({ id }) => id === name)!;

// This task hashes every file. A second listing could differ, because other tests create files meanwhile.
const { files } = taskNamed("lightcone:format");
const matching = (pattern: RegExp) =>
  files.filter((path) => pattern.test(path) && !path.includes("/fixtures/"));
const sources = (pattern: RegExp) => matching(pattern).filter((path) => !/\.test(-d)?\./.test(path));
const testsIn = (folder: string) => matching(new RegExp(`^${folder}/.*\\.(test|spec)\\.tsx?$`));

const isAmong = (path: string, patterns: string[]) =>
  patterns.some((pattern) => posix.matchesGlob(path, pattern));
const vitestFiles = matching(/\.test\.tsx?$/);

/** The test files of `vitest run --project NAME... [FOLDER/...]`. */
function testsOfVitest({ command }: Task): string[] {
  const words = command.split(" ");
  const folders = words.filter((word) => word.endsWith("/"));
  const inFolders = vitestFiles.filter(
    (path) => folders.length === 0 || folders.some((each) => path.includes(each)),
  );
  return testProjects
    .filter(({ name }) => words.includes(name))
    .flatMap(({ include, exclude }) =>
      inFolders.filter((path) => isAmong(path, include) && !isAmong(path, exclude)),
    );
}

/** The modules that a task gives to a tool, which neither its command nor an import shows. */
const givenToTools: Record<string, string[]> = {
  "lightcone:lint": ["packages/tools/config/lint/plugin.mjs"],
  "@lightcone/site:build": [lightcone],
  "@lightcone/site-e2e:sites": [lightcone],
  "@lightcone/site:compile": sources(/^apps\/site\/(app\/.*\.tsx?|[^/]+\.(ts|mjs))$/),
  "@lightcone/site:cell-modules": sources(
    /^(apps\/site\/sandbox|packages\/((protocols|sandbox|services)\/src|cells\/src\/library|protocols\/matrix|site-builder\/src\/service-worker))\/.*\.ts$/,
  ),
};

function findFirstModules(task: Task): string[] {
  const { id, command, folder } = task;
  const cwd = posix.join(folder, /^cd (\S+)/.exec(command)?.[1] ?? "");
  const tag = /--grep (\S+)/.exec(command)?.[1] ?? "";
  const hasTag = (path: string) => readFileSync(join(root, path), "utf8").includes(tag);
  return [
    ...(command.match(/\S+\.(ts|mjs)\b/g) ?? []).map((path) => posix.join(cwd, path)),
    ...(command.startsWith("vitest") ? ["vitest.config.ts", ...testsOfVitest(task)] : []),
    ...(command.startsWith("playwright")
      ? [`${folder}/playwright.config.ts`, ...testsIn(folder).filter(hasTag)]
      : []),
    ...(givenToTools[id] ?? []),
  ].filter((path) => files.includes(path));
}

const firstModulesById = new Map(cached.map((task) => [task.id, findFirstModules(task)]));
const firstModules = ({ id }: Task) => firstModulesById.get(id)!;

/** The files that the tests of a task find in the text of pages. */
const quoted: Record<string, string[]> = {
  "lightcone:test-manual": matching(/\.md$/).flatMap(filesQuotedIn),
  "lightcone:test-content": matching(/^content\/.*\.mdx$/).flatMap(filesQuotedIn),
};

const hashedFiles = (task: Task) =>
  new Set([...task.files, ...(task.runtime.includes(`node ${commandHash}`) ? commandSources : [])]);

function unhashed(task: Task, used: readonly string[]): string[] {
  const hashed = hashedFiles(task);
  return used.filter((path) => !hashed.has(path));
}

/** The other tasks hash the whole workspace. */
const selective = cached.filter((task) => unhashed(task, files).length > 0);
const usedBy = await traceModules(selective.flatMap(firstModules), files);

function missedBy(task: Task): string[] {
  // In Node, Vitest replaces an imported style sheet with an empty module.
  const ignoresImportedStyles = task.command.startsWith("vitest") && !task.command.includes("browser");
  const used = usedBy(firstModules(task), { ignoresImportedStyles });
  const startsCommand = used.includes(lightcone) || used.includes(commandBuild);
  const ofCommand = startsCommand ? commandSources.filter((path) => !path.startsWith("node_modules/")) : [];
  return unhashed(task, ["package-lock.json", ...used, ...ofCommand, ...(quoted[task.id] ?? [])]);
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
  ["lightcone:lessons", "cells"],
  ["lightcone:test-core", "recorder"],
  ["lightcone:test-manual", "release"], // a guide quotes a fixture
  ["@lightcone/authoring:test-integration", "site-builder"], // a part of the built command
  ["@lightcone/authoring:test-integration", "cells"], // imported by a module that a test names
  ["@lightcone/cli:test-integration", "authoring"],
  ["@lightcone/components:test-browser", "site"], // its style sheets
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

const isIn = (group: string, { id }: Task) => groups[group].includes(id);

/** The cached tasks of `npm run check`. */
const checked = cached.filter((task) => isIn("check", task));
const hashedBy = new Map(checked.map((task) => [task.id, hashedFiles(task)]));

/** The tasks of `npm run check` that run again after an edit, besides the gates. An edit may change the outputs of an earlier task. */
function rerunAfter(path: string): string[] {
  const isStale = ({ id, runsAfter }: Task) =>
    [id, ...runsAfter].some((each) => hashedBy.get(each)?.has(path));
  return checked
    .filter((task) => !isIn("gates", task) && isStale(task))
    .map(({ id }) => id.replace(/^(@lightcone\/|lightcone:)/, ""))
    .sort();
}

const runnersOf = (path: string, tasks = checked) =>
  tasks.filter((task) => task.command.startsWith("vitest") && firstModules(task).includes(path));

const advice =
  "Give the package the target of this kind; see packages/tools/config/README.md#targets-of-tests";

test("`npm run check` runs each test file once", () => {
  const missed = vitestFiles.filter((path) => runnersOf(path).length !== 1);
  expect(missed, advice).toEqual([]);
});

test("`npm run test:full` runs each test file once in a deep run", () => {
  const deep = cached.filter((task) => isIn("full", task) && !isIn("gates", task));
  expect(vitestFiles.filter((path) => runnersOf(path, deep).length !== 1)).toEqual([]);
});

test("`nx affected -t test` can run each unit test", () => {
  const ofPackages = cached.filter(({ id }) => id.endsWith(":test"));
  const units = ["lightcone:test-core", "lightcone:test-platform"].map(taskNamed).flatMap(testsOfVitest);
  const missed = units.filter((path) => runnersOf(path, ofPackages).length !== 1);
  expect(missed, advice).toEqual([]);
});

test("an edited test file reruns only its own target", () => {
  const others = vitestFiles.flatMap((path) =>
    rerunAfter(path)
      .filter((name) => !runnersOf(path).some(({ id }) => id.endsWith(name)))
      .map((name) => `${path}: ${name}`),
  );
  // The manual's test makes sure that this file runs the example of its README.
  expect(others).toEqual(["packages/sandbox/src/runs.browser.test.ts: test-manual"]);
});

test.each([
  ["a test of the site", /\.spec\.ts$/, ["site-e2e:e2e-quick"]],
  ["a test of types", /\.test-d\.ts$/, []],
  ["a source of recorder", /^packages\/tools\/recorder\/src\//, ["test-platform"]],
  ["a source of bench", /^packages\/tools\/bench\/src\//, ["bench:test-integration"]],
  [
    "a style sheet of components",
    /^packages\/components\/.*\.css$/,
    [
      "components:test-browser",
      "components:test-integration",
      "release:test-integration",
      "render-pages",
      "site-e2e:e2e-quick",
      "site-e2e:sites",
      "site:cell-modules",
      "site:compile",
    ],
  ],
  ["a guide", /^docs\/(grading|performance)\.md$/, ["render-pages", "test-manual"]],
  [
    "a lesson's text",
    /^content\/.*-cap\/lesson\.mdx$/,
    [
      "bench:test-integration",
      "claims",
      "lessons",
      "main-lessons",
      "release:test-integration",
      "render-pages",
      "test-content",
    ],
  ],
])("%s reruns only what reads it", (_edited, pattern, readers) => {
  expect(matching(pattern)).not.toEqual([]);
  expect([...new Set(matching(pattern).flatMap(rerunAfter))].sort()).toEqual(readers);
});

// A mistyped name is no error for Nx, but it would test nothing.
test("the root's targets depend only on existing tasks", () => {
  const { targets } = JSON.parse(readFileSync(join(root, "project.json"), "utf8"));
  const existing = Object.values(groups).flat();
  const ids = Object.values(targets)
    .flatMap(({ dependsOn = [] }) => dependsOn)
    .map((task) => task.target ?? task);
  expect(ids.filter((id) => !existing.some((task) => task === id || task.endsWith(`:${id}`)))).toEqual([]);
});

test.each([
  ["packages/tools/recorder/src/arguments.ts", ["recorder"]],
  ["docs/grading.md", []],
])("after a change of %s, `nx affected` tests only what can reach it", (file, packages) => {
  const nx = createRequire(import.meta.url).resolve("nx/bin/nx.js");
  const { tasks } = JSON.parse(node(nx, "affected", "-t", "test", `--files=${file}`, "--graph=stdout")).tasks;
  expect(Object.keys(tasks)).toEqual(packages.map((name) => `@lightcone/${name}:test`));
});

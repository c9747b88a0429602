/**
 * `let fetchedAt = 0; if (Date.now() - fetchedAt > 30_000) …` is right in Node, but fails in 1970, and in a model without clocks.
 * So this test runs everything in which a reader can write async code, and reads the date on every node that starts.
 */
import { library } from "@lightcone/cells/library";
import { deep } from "@lightcone/config/covered";
import { exerciseTest, piecesOf, textsOf } from "@lightcone/mdx";
import { openCourse } from "@lightcone/mdx/load";
import {
  createAnswerRequest,
  createInputCell,
  createNotebook,
  servicesModule,
  usesServices,
} from "@lightcone/cells";
import { createStageRequest } from "@lightcone/cells/labs";
import { opponentModule } from "@lightcone/cells/module-names";
import { executeChain } from "@lightcone/cells/runtime";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeAll, expect, onTestFinished, test } from "vitest";

const root = join(import.meta.dirname, "../../..");
const reader = openCourse(join(root, "content"));
const course = (await reader.course()).value;
const { templates } = await import(
  join(root, "packages/components/src/pages/own-notebook/templates/index.ts")
);

/** A quick run stops a long test of an exercise or a stage after this many events. */
const mostEvents = deep(10_000, Infinity);

beforeAll(() => library.load([...library.names, opponentModule]));

/** Async code runs only beside an import of the services, so the other folders need not be parsed. */
function mayUseServices(folder: string): boolean {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) =>
    /\.(ts|mdx?)$/.test(name),
  );
  return usesServices(files.map((name) => ({ source: readFileSync(join(folder, name), "utf8") })));
}

/** The dates that the nodes see when they start, in all simulations of a request. */
function datesIn(request): string[] {
  const dates = new Set<string>();
  function openModules(meter, divide) {
    const modules = library.modules(meter, divide);
    const { defineServices, simulateServices, web } = modules[servicesModule];
    const watched = (service) => (context) => {
      try {
        dates.add(new web.Date().toISOString().slice(0, 10));
      } catch {
        dates.add("no clock");
      }
      return service(context);
    };
    const watchedTable = (table) => ({ ...table, start: watched(table.start ?? (() => {})) });
    const allWatched = (services) =>
      Object.fromEntries(
        Object.entries(services).map(([name, service]) => [
          name,
          typeof service === "function" ? watched(service) : watchedTable(service),
        ]),
      );
    const watching = {
      defineServices: (services, options) => defineServices(allWatched(services), options),
      simulateServices: (services, options) => simulateServices(allWatched(services), options),
    };
    return { ...modules, [servicesModule]: { ...modules[servicesModule], ...watching } };
  }
  const budget = Math.min(request.budget, mostEvents);
  const { error } = executeChain(
    { ...request, budget, opponent: { effort: deep(0.05, 1) } },
    { library: { ...library, modules: openModules }, realm: globalThis },
  );
  if (error?.kind !== "budget") expect.soft(error?.message, request.chain.at(-1).id).toBeUndefined();
  return [...dates];
}

function cellRequests(pieces, cells) {
  const related = createNotebook(pieces);
  return cells.map(({ id, seed, budget }) => {
    const chain = related
      .getChain(id)
      .map((each) => pieces.find((piece) => piece.id === each))
      .map((piece) => ({ ...piece, isNodeMemory: Boolean(piece.scene) }));
    return [id, { chain, seed, budget }];
  });
}

async function lessonRequests(entry, from = reader) {
  const lesson = (await from.lesson(entry)).value;
  const pieces = piecesOf(lesson);
  const answers = lesson.exercises.map((exercise) => [
    exercise.id,
    createAnswerRequest(pieces, exerciseTest(exercise), exercise.solution.text),
  ]);
  return [...cellRequests(pieces, lesson.cells), ...answers];
}

/** The template has no course.json, which the command writes. */
async function starterRequests() {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-dates-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(join(root, "apps/cli/template/course/lessons"), join(folder, "lessons"), { recursive: true });
  const lessons = [{ slug: "first-lesson", path: "lessons/first-lesson/lesson.mdx" }];
  writeFileSync(
    join(folder, "course.json"),
    JSON.stringify({
      title: "New",
      description: "A new course.",
      parts: [{ title: "One", summary: "The first steps.", lessons }],
    }),
  );
  const from = openCourse(folder);
  return lessonRequests(textsOf((await from.course()).value)[0], from);
}

async function labRequests(path: string) {
  const { tests, stages, solutions } = (await reader.lab(path)).value;
  return stages.map(({ id, checks }) => [id, createStageRequest(tests, checks, solutions.at(-1).text)]);
}

function templateRequests({ blocks }) {
  const cells = blocks.filter(({ kind }) => kind === "code");
  const inputs = blocks.filter(({ kind }) => kind === "input").map(({ input }) => createInputCell(input));
  return cellRequests([...inputs, ...cells], cells);
}

const lessons = textsOf(course)
  .filter(({ path }) => mayUseServices(dirname(join(reader.folder, path))))
  .map((entry) => ({ name: `lesson ${entry.slug}`, requests: () => lessonRequests(entry) }));
const starter = { name: "a new course", requests: starterRequests };
const labs = course.labs
  .filter((path) => mayUseServices(join(reader.folder, path)))
  .map((path) => ({ name: path, requests: () => labRequests(path) }));
const notebooks = templates
  .filter(({ notebook }) => usesServices(notebook.blocks.filter(({ kind }) => kind === "code")))
  .map(({ id, notebook }) => ({ name: `template ${id}`, requests: () => templateRequests(notebook) }));

test("async code is found in lessons, in labs and in the templates of notebooks", () => {
  for (const found of [lessons, labs, notebooks]) expect(found).not.toEqual([]);
});

test("the other templates of the command have no async code that this test would have to run", () => {
  const folder = join(root, "apps/cli/template");
  const others = readdirSync(folder, { withFileTypes: true }).filter(
    (one) => one.isDirectory() && one.name !== "course",
  );
  expect(others.filter(({ name }) => mayUseServices(join(folder, name)))).toEqual([]);
});

test.for([...lessons, ...labs, starter, ...notebooks])(
  "all nodes have clocks and a real date in $name",
  async ({ requests }) => {
    const seen = (await requests())
      .filter(([, request]) => usesServices(request.chain))
      .flatMap(([id, request]) => datesIn(request).map((date) => ({ id, date })));
    expect(seen, "No service has started").not.toEqual([]);
    expect(seen.filter(({ date }) => !date.startsWith("2025-"))).toEqual([]);
  },
);

import { join } from "node:path";
import { deep } from "@lightcone/config/covered";
import { library, names as allNames } from "@lightcone/cells/library";
import { declareGlobals, createNotebook, parseCell } from "@lightcone/cells";
import { toWorkspaceName } from "@lightcone/cells/module-names";
import { executeChain } from "@lightcone/cells/runtime";
import { beforeAll, describe, expect, test } from "vitest";
import { cellsOf, exampleLimits } from "./examples.ts";
import { site } from "@lightcone/site-builder/folders";
import {
  exportsOf,
  missingExamples,
  programOf,
  referenceOf,
  ts,
  type EntryPoint,
} from "@lightcone/site-builder/reference";

/** To read the types of every protocol takes TypeScript seconds. */
const names = deep(
  allNames.filter((name) =>
    /\/(simulation|checkers|ping|protocols\/raft|reliable-broadcast|stable-storage)$/.test(name),
  ),
  allNames,
);
const program = programOf(names);
const entryPoints: readonly EntryPoint[] = referenceOf(names, program);
const find = (slug: string, name: string) =>
  entryPoints.find((own) => own.slug === slug)!.items.find((item) => item.name === name)!;

beforeAll(() => library.load(names), 120_000);

test("each export of an entry point has a name, a kind and the first sentence of its comment", () => {
  const exported = exportsOf(["lightcone/protocols/ping", "lightcone/simulation"], program);
  const named = (entryPoint: string, name: string) =>
    exported.get(entryPoint)?.find((each) => each.name === name);
  expect(named("lightcone/protocols/ping", "ping")).toMatchObject({ isType: false });
  expect(named("lightcone/protocols/ping", "State")).toMatchObject({ isType: true });
  expect(named("lightcone/simulation", "simulate")?.says).toMatch(
    /^Runs a protocol under a system model[^.]*\.$/,
  );
});

describe("the reference", () => {
  test("has every name that a cell can import, and the globals of cells", () => {
    for (const entryPoint of names) {
      const { items } = entryPoints.find(({ module }) => module === entryPoint)!;
      const source = `import * as all from "${entryPoint}";
        const documented = ${JSON.stringify(items.map(({ name }) => name))};
        Object.keys(all).filter((name) => !documented.includes(name))`;
      const request = { chain: [{ id: "missing", source }], seed: 1, budget: 1 };
      const { outputs } = executeChain(request, { library, realm: globalThis });
      expect(outputs, entryPoint).toEqual([{ kind: "value", text: "[]" }]);
    }
    expect(find("globals", "show").signature).toBe("function show(value: unknown, caption?: string): void");
  });

  test("lists the names of an exported module, and has no path of this machine", () => {
    expect(find("protocols/reliable-broadcast", "bracha").signature).toMatch(/^const bracha: \{ \w+, .* \}$/);
    expect(JSON.stringify(entryPoints)).not.toContain(join(site, "../.."));
  });

  test("has options with their types, defaults and comments, and links types to their places", () => {
    expect(find("simulation", "simulate").members).toContainEqual(
      expect.objectContaining({
        name: "seed",
        type: "number",
        isOptional: true,
        comment: expect.stringMatching(/^An integer/),
      }),
    );
    const ping = find("protocols/ping", "ping");
    expect(ping.members.map(({ name, preset }) => [name, preset])).toEqual([
      ["periodMs", "200"],
      ["timeoutMs", "100"],
    ]);
    expect(ping.links).toMatchObject({
      Options: "protocols/ping/#Options",
      Protocol: "simulation/#Protocol",
    });
    expect(find("protocols/ping", "State").members[2]?.comment).toMatch(
      /^the nodes that the monitor believes/,
    );
  });

  test("lists the rules that a function takes apart, so links such as #bank.pay lead to them", () => {
    const { members } = find("protocols/stable-storage", "bank");
    expect(members.map(({ name }) => name)).toEqual(["pay", "recover", "payments", "retryMs"]);
  });

  test("describes every entry point, and every name of the simulator", () => {
    expect(entryPoints.filter(({ comment }) => comment === "").map(({ slug }) => slug)).toEqual([]);
    const { items } = entryPoints.find(({ slug }) => slug === "simulation")!;
    expect(items.filter(({ comment }) => comment === "").map(({ name }) => name)).toEqual([]);
  });

  test("has each anchor once, and every link to a type leads to one", () => {
    const all = entryPoints.flatMap(({ slug, items }) =>
      [
        "main",
        ...items.flatMap(({ name, members }) => [name, ...members.map((member) => `${name}.${member.name}`)]),
      ].map((id) => `${slug}/#${id}`),
    );
    const places = new Set(all);
    expect(places.size).toBe(all.length);
    const links = entryPoints.flatMap(({ items }) => items.flatMap((item) => Object.values(item.links)));
    expect(links).toContain("simulation/#SimulateOptions");
    expect(links.filter((link) => !places.has(link))).toEqual([]);
  });
});

describe("examples", () => {
  const withExamples = entryPoints.map(({ slug, items }) => ({ slug, cells: items.flatMap(cellsOf) }));

  test("are reported if they are missing", () => {
    const ping = entryPoints.find(({ slug }) => slug === "protocols/ping")!;
    const bare = { ...ping, items: ping.items.map((item) => ({ ...item, examples: [] })) };
    const lesson = 'import { type State, ping as monitor } from "lightcone/protocols/ping";';
    expect(missingExamples([bare], [lesson])).toEqual([
      "lightcone/protocols/ping has no example: add an @example to the comment of its main function.",
      expect.stringMatching(
        /^packages\/protocols\/.*:\d+: Lessons import ping: add an @example to its comment\.$/,
      ),
    ]);
  });

  test.each(withExamples)(
    "of $slug run on their own, and show something",
    ({ cells }) => {
      const page = createNotebook(cells);
      expect(page.problems).toEqual([]);
      expect(cells.filter(({ id }) => page.getDependencies(id).length > 0)).toEqual([]);
      const failures = deep(cells.slice(0, 3), cells).flatMap((cell) => {
        const { error, outputs } = executeChain(
          { chain: [cell], ...exampleLimits },
          { library, realm: globalThis },
        );
        return error === null && outputs.length > 0
          ? []
          : [`${cell.id}: ${error?.message ?? "It shows nothing."}`];
      });
      expect(failures).toEqual([]);
    },
    120_000,
  );

  test("use the name that they explain", () => {
    const unused = entryPoints.flatMap(({ module, items }) =>
      items.filter(({ name, examples }) =>
        examples.some((source) => {
          const parsed = parseCell(source);
          const imported = parsed.ok ? parsed.cell.imports.filter((each) => each.module === module) : [];
          return module !== null && !imported.some((each) => each.names.some(({ local }) => local === name));
        }),
      ),
    );
    expect(unused.map(({ name }) => name)).toEqual([]);
  });

  test("have no type errors", () => {
    const files = Object.fromEntries(
      withExamples.flatMap(({ slug, cells }) =>
        cells.map(({ id, source }) => [
          join(site, `${slug.replaceAll("/", "-")}.${id}.ts`).replaceAll("\\", "/"),
          `${source.replaceAll(/(?<=from ")lightcone\/[^"]+/g, toWorkspaceName)}\nexport {};`,
        ]),
      ),
    );
    // As in the editor, a cell that imports the services also gets `fetch` and its classes.
    const ofServices = createNotebook([{ id: "services", source: 'import {} from "lightcone/services";' }]);
    const globals = declareGlobals(ofServices, null, String).replace('"lightcone/', '"@lightcone/');
    const globalsFile = join(site, "globals.ts").replaceAll("\\", "/");
    const checked = programOf(names, { ...files, [globalsFile]: globals }, program);
    const errors = Object.keys(files).flatMap((file) =>
      checked
        .getSemanticDiagnostics(checked.getSourceFile(file))
        .map(
          ({ messageText }) =>
            `${file.slice(site.length)}: ${ts.flattenDiagnosticMessageText(messageText, " ")}`,
        ),
    );
    expect(errors).toEqual([]);
  }, 120_000);
});

/** Cells that import from `lightcone`. */
import { executeChain, type CellSource } from "../runtime/index.ts";
import * as simulation from "@lightcone/simulation";
import { beforeAll, expect, test } from "vitest";
import { library, createLibrary, names } from "./library.ts";

beforeAll(() => library.load(names));

const onlySimulator = createLibrary({ "lightcone/simulation": simulation });

/** The value or the error of the last cell. */
function run(cells: (string | Partial<CellSource>)[], used = library) {
  const chain = cells.map((cell, place) => ({
    id: `c${place}`,
    ...(typeof cell === "string" ? { source: cell } : cell),
  }));
  const { outputs, error } = executeChain(
    { chain, seed: 1, budget: 50 },
    { library: used, realm: globalThis },
  );
  return error ?? outputs[0].text;
}

test("a name is the same object as in every module for cells that has it", () => {
  const imports = names.map((name, place) => `import * as m${place} from "${name}";`).join("");
  const source = `${imports} import * as root from "lightcone";
    const modules = [${names.map((_, place) => `m${place}`).join()}];
    const meanings = (name) => new Set([root, ...modules].filter((each) => name in each).map((each) => each[name]));
    [Object.keys(root).length > 25, Object.keys(root).filter((name) => meanings(name).size > 1)]`;
  expect(run([source])).toBe("[true, []]");
});

test("two cells import one name in both ways, with only the simulator loaded", () => {
  const cells = [
    'import { simulate, type Specification } from "lightcone"; const first = simulate;',
    'import { simulate } from "lightcone/simulation"; first === simulate',
  ];
  expect(run(cells, onlySimulator)).toBe("true");
});

test.each(["{ explore }", "* as all"])("a function from `import %s` spends the budget", (clause) => {
  const call = clause.includes("*") ? "all.explore" : "explore";
  const source = `import ${clause} from "lightcone";
    ${call}({ initial: [0], next: (state) => [{ label: "more", state: state + 1 }] });`;
  const request = { chain: [{ id: "cell", source }], seed: 1, budget: 10_000 };
  expect(executeChain(request, { library, realm: globalThis }).events).toBeGreaterThan(5_000);
});

test("a cell cannot change the root", () => {
  expect(run(['import * as all from "lightcone"; Object.isFrozen(all)'])).toBe("true");
});

test("the restrictions of an exercise hold, although the module is loaded", () => {
  const imports = ["lightcone/simulation"];
  expect(run([{ source: 'import { crash } from "lightcone"; typeof crash', imports }])).toContain("function");
  expect(run([{ source: 'import { explore } from "lightcone"; explore', imports }]).message).toContain(
    "may not import",
  );
  for (const source of [
    'import("lightcone")',
    'import all = require("lightcone")',
    'export * from "lightcone"',
  ])
    expect(run([{ source, imports }]).kind).toBe("syntax");
  const answer = {
    source: 'import { simulate } from "lightcone"; simulate(rules)',
    imports,
    forbids: ["rules"],
  };
  expect(run(["const rules = 1;", answer]).message).toContain("may not use `rules`");
});

test.each([
  ["fork", 'Import it from "lightcone/simulation".'],
  ["mutex", 'the others are in modules such as "lightcone/simulation" and "lightcone/checkers".'],
  ["simulat", "Similar names in it are `simulate`."],
  ["Protocol", "It is a type, not a value."],
  ["constructor", "It has only the most common names"],
])("the root lacks the value %s", (name, hint) => {
  expect(run([`import { ${name} } from "lightcone"; ${name}`], onlySimulator)).toMatchObject({
    kind: "name",
    message: `"lightcone" has no \`${name}\`.`,
    hint: expect.stringContaining(hint),
  });
});

test("an error names the source module that is not loaded", () => {
  expect(run(['import { explore } from "lightcone"; explore'], onlySimulator).message).toBe(
    'The module "lightcone/checkers" is not loaded.',
  );
});

import { describe, expect, test } from "vitest";
import { findForbiddenImport } from "./allowed-imports.ts";
import { mayImport } from "./module-names.ts";
import { parseCell } from "./parse-cell.ts";
import {
  findSourceModule,
  findNeededSourceModules,
  sourceModules,
  rootNames,
  rootValues,
} from "./root-module.ts";

const [simulation, checkers, judge] = sourceModules;
const allNames = Object.values(rootNames).flatMap(({ values, types }) => [...values, ...types]);

test("the root stays small, and has each name once", () => {
  expect(rootValues.length).toBeLessThanOrEqual(35);
  expect(new Set(allNames).size).toBe(allNames.length);
});

describe("loading", () => {
  test.each([
    ['import { simulate } from "lightcone"; const counter = "explore";', [simulation]],
    ["import{explore}from'lightcone'", [checkers]],
    [
      'import {\n  simulate as explore, // not shrink\n  /* counter */ sweep,\n} from "lightcone";',
      [simulation],
    ],
    [
      'import { "explore" as all } from "lightcone"; import { testService } from "lightcone";',
      [checkers, judge],
    ],
    ['import { constructor } from "lightcone";', []],
    ['import { explore } from "lightcone/checkers";', []],
    ['import { simulate } from "lightcone"; show({ name: "lightcone" }, "lightcone");', [simulation]],
    ['// The root is called "lightcone".', []],
    ['import * as all from "lightcone";', sourceModules],
    ['import * as all from // the root\n  "lightcone";', sourceModules],
    ['type Spec = import("lightcone").Specification;', sourceModules],
    ['import { explore /* } */ } from "lightcone";', sourceModules],
    ['import { explore } from /* the root */ "lightcone";', sourceModules],
  ])("%s", (source, homes) => expect(findNeededSourceModules(source)).toEqual(homes));

  test("a name loads the same modules from the root as from its source module", () => {
    const loaded = (source: string) =>
      [...sourceModules, "course/"].filter((each) => mayImport(source, each));
    for (const name of allNames)
      expect(loaded(`import { ${name} } from "lightcone";`)).toEqual(
        loaded(`import { ${name} } from "${findSourceModule(name)}";`),
      );
  });
});

describe("permits", () => {
  const refusal = (source: string, allowed: string[]) =>
    findForbiddenImport(source, parseCell(source).cell.imports, allowed)?.message ?? null;

  test.each([
    [[]],
    [["lightcone/simulation"]],
    [["lightcone/checkers"]],
    [["lightcone/checkers: shrink, counter", "lightcone/simulation: effects"]],
    [["lightcone/checkers/judge"]],
    [["lightcone"]],
    [["lightcone: simulate, explore"]],
  ])("with %j, a name is allowed from the root exactly if it is from its source module", (allowed) => {
    for (const name of ["simulate", "effects", "Step", "explore", "shrink", "Specification", "testService"])
      for (const clause of [
        `{ ${name} as x }`,
        `{ ${name} as unused }`,
        `{ type ${name} }`,
        `type { ${name} }`,
      ]) {
        const isAllowed = (module: string) =>
          refusal(`import ${clause} from "${module}"; x;`, allowed) === null;
        expect(isAllowed("lightcone"), clause).toBe(isAllowed(findSourceModule(name)));
      }
  });

  test.each([
    ['import { simulate, type Specification } from "lightcone"; simulate;', null],
    ['import { simulate, explore } from "lightcone"; simulate, explore;', "explore"],
    ['import { explore as simulate } from "lightcone"; simulate;', "explore"],
    ['import { "explore" as simulate } from "lightcone"; simulate;', "explore"],
    ['import { /* type explore */ explore } from "lightcone"; explore;', "explore"],
    ['import * as all from "lightcone"; all.simulate;', "*"],
  ])("with only the simulator: %s", (source, name) => {
    expect(refusal(source, ["lightcone/simulation"])).toBe(
      name && `This answer may not import \`${name}\` from "lightcone".`,
    );
  });

  test("the whole root needs permits for all of its values", () => {
    const source = 'import * as all from "lightcone"; all;';
    expect(refusal(source, ["lightcone"])).toBeNull();
    expect(refusal(source, sourceModules)).toBeNull();
    expect(refusal(source, [simulation, checkers, `${judge}: testService`])).not.toBeNull();
  });

  test("a permit for the root opens nothing else of the source modules", () => {
    for (const clause of ["{ fork as x }", "* as x"])
      expect(refusal(`import ${clause} from "lightcone/simulation"; x;`, ["lightcone"])).not.toBeNull();
  });
});

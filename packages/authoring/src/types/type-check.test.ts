import { relative } from "node:path";
import { createNotebook } from "@lightcone/cells";
import { describe, expect, test } from "vitest";
import { createTypeCheck } from "./type-check.ts";

const typeCheck = createTypeCheck();

function problemsOf(sources: Readonly<Record<string, string>>, folder = import.meta.dirname) {
  const cells = Object.entries(sources).map(([id, source]) => ({ id, source }));
  return typeCheck(createNotebook(cells), folder).map(
    ({ cell, line, column, code, message }) => `${cell}:${line}:${column} ${code} ${message}`,
  );
}

describe("type errors", () => {
  test("are found across cells in any order, in values, types, generics and classes", () => {
    const uses = "const wrong: Box<string> = box(1);\nnew Counter().add('1');\nconst step: 2 = one;";
    const declares =
      "type Box<T> = { readonly held: T };\nconst box = <T>(held: T): Box<T> => ({ held });\n" +
      "class Counter { add(n: number) { return n; } }\nconst one = 1;";
    expect(problemsOf({ uses, declares })).toEqual([
      "uses:1:7 TS2322 Type 'Box<number>' is not assignable to type 'Box<string>'.",
      "uses:2:19 TS2345 Argument of type 'string' is not assignable to parameter of type 'number'.",
      "uses:3:7 TS2322 Type '1' is not assignable to type '2'.",
    ]);
  });

  test("are found in the use of imports", () => {
    const source = 'import type { NodeId } from "lightcone/simulation";\nconst node: NodeId = 1;';
    expect(problemsOf({ source })).toEqual([
      "source:2:7 TS2322 Type 'number' is not assignable to type 'string'.",
    ]);
  });

  test("include the former name of a module, although the workspace has such a package", () => {
    const source = 'import type { NodeId } from "@lightcone/simulation";';
    expect(problemsOf({ source })).toEqual([expect.stringContaining("source:1:29 TS2307")]);
  });

  test("are found if the path of the folder is relative", () => {
    const folder = relative(process.cwd(), import.meta.dirname);
    expect(problemsOf({ a: "const a = 1;", b: "a.length;" }, folder)).toEqual([
      "b:1:3 TS2339 Property 'length' does not exist on type '1'.",
    ]);
  });

  test("include names that a page has and a cell does not", () => {
    expect(problemsOf({ a: "document;\nprocess;\nshow(1, 2);\nconsole.log(1);\nconsole.debug(1);" })).toEqual(
      [
        "a:1:1 TS2584 Cannot find name 'document'. Do you need to change your target library? Try changing the 'lib' compiler option to include 'dom'.",
        "a:2:1 TS2591 Cannot find name 'process'. Do you need to install type definitions for node? Try `npm i --save-dev @types/node` and then add 'node' to the types field in your tsconfig.",
        "a:3:9 TS2345 Argument of type 'number' is not assignable to parameter of type 'string'.",
      ],
    );
  });
});

test("asides can use the names of all cells, and cells cannot use theirs", () => {
  const book = createNotebook([
    { id: "given", source: "const one: number = 1;" },
    { id: "later", source: "const two: number = answer(one);" },
    { id: "answer", source: "const answer = (n: number) => 2 * n;" },
  ]);
  const asides = [
    { id: "wrong", source: "const answer = (n: number) => `${n}`;\nconst told: string = answer(one);" },
    { id: "broken", source: "const answer: string = one;" },
  ];
  const found = typeCheck(book, import.meta.dirname, asides);
  expect(found.map(({ cell, line, code }) => `${cell}:${line} ${code}`)).toEqual(["broken:1 TS2322"]);
});

test("a wrong import hides only the missing annotations that may follow from it", () => {
  const found = problemsOf({
    wrong: 'import { run } from "lightcone/simulator";\nconst ran = run((state) => state);',
    user: "ran.map((state) => state);\nMath.flor(1);",
    other: "const same = (state) => state;",
  });
  expect(found.join("\n").match(/^\S+ TS\d+/gm)).toEqual([
    "wrong:1:21 TS2307",
    "user:2:6 TS2551",
    "other:1:15 TS7006",
  ]);
});

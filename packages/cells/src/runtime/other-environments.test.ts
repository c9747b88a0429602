/** What a reader sees who expects another environment than that of a cell. */
import { describe, expect, test } from "vitest";
import { runCells } from "../../test/toy-library.ts";
import { executeChain } from "./execute-chain.ts";

describe("a cell", () => {
  test.each([
    ["require('fs')", "with `import`"],
    ["module.exports = 1", "needs no exports"],
    ["document.title", "use `show(value)`"],
    ["True", "Write `true`"],
    ["leader", "how it is spelled"],
  ])("the hint for %s says what a cell has instead", (source, hint) => {
    expect(runCells([source]).error).toMatchObject({ kind: "name", hint: expect.stringContaining(hint) });
  });

  test("the hint for an unknown module or name stays short if there are many", () => {
    const names = Array.from({ length: 50 }, (_, i) => `@course/package${i}${i > 2 ? "/part" : ""}`);
    const exported = Object.fromEntries(["simulate", ...names].map((name) => [name, 1]));
    const library = { modules: () => ({ "@course/package0": exported }), names, present: () => null };
    const hintOf = (source: string) =>
      executeChain({ chain: [{ id: "a", source }], seed: 1, budget: 1 }, { library, realm: globalThis }).error
        ?.hint;
    expect(hintOf('import _ from "lodash"; _')).toBe(
      'A cell can import from the packages of this course only, such as "@course/package0", "@course/package1", "@course/package2". The editor suggests all of them while you type an import.',
    );
    expect(hintOf('import { simulation } from "@course/package0"; simulation')).toBe(
      "Similar names in it are `simulate`.",
    );
    expect(hintOf('import { x } from "@course/package0"; x')).toContain("It has 51 other names.");
  });

  test("console.table shows records as a table, and any other value as it is", () => {
    const present = (value: unknown) =>
      typeof value === "object" && "columns" in value! ? { type: "table", data: value } : null;
    const shownBy = (source: string) => {
      const host = { library: { modules: () => ({}), present }, realm: globalThis };
      return executeChain({ chain: [{ id: "a", source }], seed: 1, budget: 1 }, host).outputs;
    };
    const table = (columns: readonly string[], ...rows: readonly unknown[]) => [
      { kind: "shown", caption: null, shown: { type: "table", data: { columns, rows } } },
    ];
    expect(shownBy("console.table([{ a: 1, b: [2] }, { a: 'x', c: null }])")).toEqual(
      table(["", "a", "b", "c"], ["0", 1, "[2]", ""], ["1", "x", "", "null"]),
    );
    expect(shownBy("console.table({ one: 1, two: 2 })")).toEqual(
      table(["", "value"], ["one", 1], ["two", 2]),
    );
    expect(shownBy("console.table(5); console.table([])")).toEqual([
      { kind: "value", text: "5" },
      { kind: "value", text: "[]" },
    ]);
  });
});

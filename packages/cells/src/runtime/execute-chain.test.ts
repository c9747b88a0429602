import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { reportOf, runCells, toyLibrary } from "../../test/toy-library.ts";
import { executeChain } from "./execute-chain.ts";

describe("a chain", () => {
  test("gives each cell the values of earlier cells, and returns the outputs of the last", () => {
    expect(
      reportOf("console.log(1); const a = 20; a", "show(2); const b = 2 * a; b", "console.log(a); a + b"),
    ).toBe("log: 20\nvalue: 60");
  });

  test("shows values under the running cell, wherever the function was defined", () => {
    expect(reportOf("const tell = (n) => show(n, 'n'); tell(1)", "tell(2)", "tell(3); 4")).toBe(
      "value: n: 3\nvalue: 4",
    );
  });

  test("keeps room for the last cell's pictures, however many another cell's function shows", () => {
    const toy = 'import { picture } from "toy";';
    const flood = `${toy} function flood() { for (let i = 0; i < 200; i++) show(picture([0])); }`;
    const report = reportOf(flood, `${toy} flood(); show(picture([1])); picture([2])`);
    expect(report.match(/(?<="data":\[)\d/g).join("")).toBe(`${"0".repeat(20)}12`);
  });

  test("shares types, enums and classes between cells, but not names that begin with _", () => {
    const cells = [
      "type T = { role: Role }; enum Role { Leader = 1 } class P { constructor(readonly x: T) {} } const _own = 1;",
      "const p = new P({ role: Role.Leader } satisfies T);",
      "[p, typeof _own]",
    ];
    expect(reportOf(...cells)).toBe('value: [P { x: { role: 1 } }, "undefined"]');
  });

  test("keeps private names inside their cell, and other cells use another definition or the global", () => {
    const chain = [
      { id: "own", source: "const a = 1, show = 2, b = a + show;", privateNames: ["a", "show"] },
      { id: "other", source: "const a = 10;" },
      { id: "user", source: "show(a + b);" },
    ];
    const host = { library: toyLibrary, realm: globalThis };
    const { outputs, error } = executeChain({ chain, seed: 1, budget: 10 }, host);
    expect({ outputs, error }).toEqual({ outputs: [{ kind: "value", text: "13" }], error: null });
  });

  test("ends with the first error, which names its cell", () => {
    expect(reportOf("const a = 1;", "\nconst b: number = a.c.d;", "console.log(b)")).toBe(
      "runtime in b at 2:23: TypeError: Cannot read properties of undefined (reading 'd')",
    );
  });

  test("keeps the outputs before an error", () => {
    expect(reportOf("console.log(1); show(2);\nthrow new Error('three')")).toBe(
      "log: 1\nvalue: 2\nruntime in a at 2:7: Error: three",
    );
  });

  test("parses all cells before it runs any", () => {
    expect(reportOf("throw new Error('first')", "const = 1")).toBe("syntax in b at 1:7: Unexpected `=`.");
  });

  test.each([
    [
      ["const a = 1", "const a = 2", "1 + a"],
      'name in c at 1:5: `a` is ambiguous here, because the cells "a" and "b" each define it.',
    ],
    [["let a = 1", "a = 2"], 'name in b at 1:1: `a` belongs to cell "a": another cell cannot assign to it.'],
    [
      ["const a = b", "const b = a"],
      'name in a at 1:11: The cells "a" and "b" need one another, so none of them can run first.',
    ],
    [["\n  leader"], "name in a at 2:3: leader is not defined."],
    [["await 1"], "syntax in a at 1:1: There is nothing to await in a cell."],
    [
      ['import x from "https://x.example/y.js"; x'],
      'name in a at 1:1: There is no module "https://x.example/y.js" for cells.',
    ],
    [['import { counts } from "toy"; counts'], 'name in a at 1:10: "toy" has no `counts`.'],
    [['import toy from "toy"; toy'], 'name in a at 1:8: "toy" has no default export.'],
    [['import { toString } from "toy"; toString'], 'name in a at 1:10: "toy" has no `toString`.'],
  ])("%j", (cells, expected) => {
    expect(reportOf(...cells)).toBe(expected);
  });

  test("the hint for an unknown module lists all modules, the hint for an unknown name lists all names", () => {
    expect(runCells(['import "lodash"']).error?.hint).toBe('A cell can import from "toy".');
    expect(runCells(['import { x } from "toy"; x']).error?.hint).toBe(
      "It has `count`, `fail`, `picture`, `settings`, `teamTotal`, `total`.",
    );
  });

  test("supports every form of import, and ignores types", () => {
    const source = 'import * as toy from "toy"; import { count as spend, type Nothing, Unused } from "toy";';
    expect(reportOf(`${source} const n: Unused = 1; [spend(3), toy.count === spend]`)).toBe(
      "value: [3, true]",
    );
  });

  test("returns an empty result without cells", () => {
    expect(runCells([])).toEqual({ cell: "", outputs: [], error: null, events: 0 });
  });
});

describe("the values of a cell are frozen for other cells", () => {
  test.each([
    ["const a = { deep: [{ n: 1 }] };", "a.deep[0].n = 2"],
    ["const a = [1];", "a.push(2)"],
    ["const a = new Map([[{ k: 1 }, { v: 1 }]]);", "a.set(1, 2)"],
    ["const a = new Map([[{ k: 1 }, { v: 1 }]]);", "[...a.values()][0].v = 2"],
    ["const a = new Map([[{ k: 1 }, { v: 1 }]]);", "[...a.keys()][0].k = 2"],
    ["const a = new Set([{ n: 1 }]);", "a.clear()"],
    ["const a = new Set([{ n: 1 }]);", "[...a][0].n = 2"],
    ["class C { static n = 1; m() {} } const a = new C();", "C.n = 2"],
    ["class C { static n = 1; m() {} } const a = new C();", "C.prototype.m = null"],
    ["const a = () => {}; a.calls = { n: 1 };", "a.calls.n = 2"],
    ["const shared = { n: 1 }; const a = () => shared; const b = shared;", "a().n = 2"],
  ])("%s | %s", (first, second) => {
    const { error } = runCells([first, second]);
    expect(error).toMatchObject({ kind: "runtime", cell: "b", line: 1 });
    expect(error?.message).toMatch(/^TypeError: /);
    expect(error?.hint).toMatch(/Make a changed copy/);
  });

  test("a cell can change its own values", () => {
    expect(reportOf("const a = [1]; a.push(2); const m = new Map(); m.set(1, a); m")).toBe(
      "value: Map(1) { 1 => [1, 2] }",
    );
  });

  test("other cells can read, copy and show maps and sets", () => {
    expect(
      reportOf("const m = new Map([[1, new Set([2])]]);", "const n = new Map(m); n.set(3, n.get(1)); [m, n]"),
    ).toBe("value: [\n  Map(1) { 1 => Set(1) { 2 } },\n  Map(2) { 1 => Set(1) { 2 }, 3 => Set(1) { 2 } }\n]");
  });
});

describe("the budget", () => {
  test("counts the events of the whole chain and reports progress", () => {
    const progress: number[] = [];
    const chain = [
      { id: "a", source: 'import { count } from "toy"; const a = count(2);' },
      { id: "b", source: 'import { count } from "toy"; a + count(3)' },
    ];
    const result = executeChain(
      { chain, seed: 1, budget: 5 },
      { library: toyLibrary, realm: globalThis, onProgress: (events) => progress.push(events) },
    );
    expect(result).toEqual({ cell: "b", outputs: [{ kind: "value", text: "5" }], error: null, events: 5 });
    expect(progress).toEqual([1, 2, 3, 4, 5]);
  });

  test("ends a run that exceeds it, with its size and what to do", () => {
    const result = runCells(['import { count } from "toy";\n\ncount(12346)'], { budget: 12345 });
    expect(result).toEqual({
      cell: "a",
      outputs: [],
      error: {
        kind: "budget",
        cell: "a",
        line: 3,
        column: 1,
        message: "The budget of 12,345 simulated events is used up.",
        hint: "Simulate less: a shorter `until`, fewer nodes, fewer seeds, or smaller bounds.",
      },
      events: 12345,
    });
  });
});

describe("failures", () => {
  test.each([
    ["throw 42", "The cell threw 42.", /`throw new Error/],
    ["throw { a: 1 }", "The cell threw { a: 1 }.", /`throw new Error/],
    ["class Lost extends Error {} throw new Lost('gone')", "Lost: gone", null],
    [
      "const f = () => f(); f()",
      "RangeError: Maximum call stack size exceeded",
      /calls itself without coming to an end/,
    ],
    ["nobody", "nobody is not defined.", /spelled/],
    ["late; let late = 1", "ReferenceError: Cannot access 'late' before initialization", null],
    ["eval('1 +')", "SyntaxError: Unexpected end of input", null],
  ])("%s", (source, message, hint) => {
    const { error } = runCells([source]);
    expect(error?.message).toBe(message);
    if (hint === null) expect(error?.hint).toBeNull();
    else expect(error?.hint).toMatch(hint);
  });

  test("a library that cannot be loaded is reported as a bug of the course", () => {
    const library = {
      ...toyLibrary,
      modules: () => {
        throw new Error("no entry points");
      },
    };
    const result = executeChain(
      { chain: [{ id: "a", source: "1" }], seed: 1, budget: 1 },
      { library, realm: globalThis },
    );
    expect(result.error).toMatchObject({
      kind: "crashed",
      cell: "a",
      message: "The runtime failed: Error: no entry points",
    });
  });
});

test("the same chain gives the same result, even after another chain", { tags: "deep" }, async () => {
  const statement = fc.constantFrom(
    "const a = Math.random();",
    "globalThis.count = (globalThis.count ?? 0) + 1; show(globalThis.count);",
    "Array.prototype.extra = 1; show([].extra);",
    "console.log(Math.sin(Math.random() * 100));",
    "show(new Map([[Math.random(), Symbol('s')]]));",
    "Math.random = () => 4; show(Math.random());",
    "if (Math.random() < 0.3) throw new Error('unlucky');",
    "show(Object.keys(globalThis).length);",
  );
  const cell = fc.uniqueArray(statement, { maxLength: 4 }).map((all) => `{ ${all.join("\n")} }`);
  const chains = fc.array(cell, { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(chains, chains, fc.integer(), (chain, other, seed) => {
      const first = runCells(chain, { seed });
      runCells(other, { seed });
      expect(runCells(chain, { seed })).toEqual(first);
    }),
  );
});

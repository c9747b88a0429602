import { constants, createContext } from "node:vm";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { formatResult, reportOf, runCells } from "../../../test/toy-library.ts";
import { absentGlobals } from "./absent.ts";
import { prepareRealm } from "./prepare-realm.ts";
import { createRandom } from "./random.ts";
import type { Realm } from "./realm.ts";

const freshRealm = (): Realm => createContext(constants.DONT_CONTEXTIFY) as Realm;

describe("globals that differ between machines or runs are absent", () => {
  test.each([...absentGlobals.keys()])("%s explains why, even if the machine does not have it", (name) => {
    for (const realm of [globalThis, freshRealm()])
      expect(runCells([name], { realm }).error).toMatchObject({
        kind: "runtime",
        message: expect.stringMatching(`^ReferenceError: There is no ${name} here: .*\\.$`),
      });
  });

  test.each([
    ["Date.now()", /cannot read the machine's clock.*`clock`/],
    ["new Date()", /cannot read the machine's clock/],
    ["performance.now()", /cannot read the machine's clock/],
    ["setTimeout(() => 1, 10)", /ends before a timer could fire.*`setTimer`/],
    ["crypto.getRandomValues(new Uint8Array(1))", /`Math.random\(\)` here is drawn from the cell's seed/],
    ["fetch('/')", /no network/],
    ["new WebSocket('ws://x')", /no network/],
    ["class Mine extends Worker {}", /one thread/],
    ["indexedDB.open('x')", /keeps nothing between runs/],
    ["'a'.localeCompare('b')", /no localeCompare here: .*language of the machine/],
    ["(1234.5).toLocaleString()", /no toLocaleString here/],
    ["[1].toLocaleString()", /no toLocaleString here/],
    ["new Intl.NumberFormat()", /language of the machine/],
  ])("%s", (source, message) => {
    expect(runCells([source]).error).toMatchObject({
      kind: "runtime",
      line: 1,
      message: expect.stringMatching(message),
    });
  });

  test("other built-in objects are available", () => {
    expect(
      reportOf(
        "[...new Map([[1, 2]]).keys(), JSON.stringify({ a: 1n < 2n }), Math.max(1, 2), typeof structuredClone]",
      ),
    ).toBe(`value: [1, "{\\"a\\":true}", 2, "function"]`);
  });
});

describe("Math.random", () => {
  test("gives the same numbers for the same seed and cell, and different ones otherwise", () => {
    const draw = (seed: number) => formatResult(runCells(["[Math.random(), Math.random()]"], { seed }));
    expect(draw(1)).toBe(draw(1));
    expect(new Set([0, 1, 2, -1, 0.5, 2 ** 40, Infinity].map(draw)).size).toBe(7);
  });

  test("the draws of one cell do not change those of others", () => {
    const a = "const a = Math.random();";
    const alone = reportOf(a, "const b = [a, Math.random()]; b");
    expect(reportOf(`${a} Math.random();`, "const b = [a, Math.random()]; b")).toBe(alone);
  });

  test("draws are uniform, even across neighboring seeds", () => {
    const buckets = new Array<number>(10).fill(0);
    for (let seed = 0; seed < 1000; seed += 1) {
      const random = createRandom(seed, "cell");
      for (let draw = 0; draw < 10; draw += 1) buckets[Math.floor(random() * 10)]! += 1;
    }
    for (const count of buckets) expect(Math.abs(count - 1000)).toBeLessThan(150); // five standard deviations
  });

  test("draws are from 0 to below 1 in steps of 2^-53", async () => {
    await fc.assert(
      fc.property(fc.double(), fc.string(), (seed, name) => {
        const draw = createRandom(seed, name)();
        expect(draw).toBeGreaterThanOrEqual(0);
        expect(draw).toBeLessThan(1);
        expect(Number.isInteger(draw * 2 ** 53)).toBe(true);
      }),
    );
  });
});

describe("functions of Math", () => {
  test("are replaced by our own, keep their names, and convert their arguments to numbers", () => {
    expect(reportOf("[Math.sin.name, Math.exp('1'), Math.pow([2], '3'), Math.hypot(), Math.sin()]")).toBe(
      'value: ["sin", 2.7182818284590455, 8, 0, NaN]',
    );
    expect(runCells(["Math.sin(1n)"]).error?.message).toMatch(/^TypeError: Cannot convert a BigInt/);
  });
});

describe("a realm is restored", () => {
  test("completely, whatever a cell did to it", () => {
    const before = {
      random: Math.random,
      sin: Math.sin,
      keys: Reflect.ownKeys(globalThis),
      limit: Error.stackTraceLimit,
    };
    const date = Object.getOwnPropertyDescriptor(globalThis, "Date");
    runCells([
      "globalThis.mine = 1; delete Array.prototype.map; Math.max = 2; Object.setPrototypeOf(Map, null); String.prototype.mine = 3;",
    ]);
    expect({
      random: Math.random,
      sin: Math.sin,
      keys: Reflect.ownKeys(globalThis),
      limit: Error.stackTraceLimit,
    }).toEqual(before);
    expect(Object.getOwnPropertyDescriptor(globalThis, "Date")).toEqual(date);
    expect([[1].map(String), Math.max(1, 2), Object.getPrototypeOf(Map)]).toEqual([
      ["1"],
      2,
      Function.prototype,
    ]);
    expect("mine" in String.prototype).toBe(false);
  });

  test("after nested preparations, one at a time, as in a worker that prepares its realm permanently", () => {
    const realm = freshRealm();
    const { Date: date } = realm;
    const outer = prepareRealm(realm, 1);
    expect(formatResult(runCells(["Math.random()"], { realm, seed: 2 }))).toBe(
      formatResult(runCells(["Math.random()"], { seed: 2 })),
    );
    expect(() => realm.Date).toThrow("There is no Date here");
    outer.remove();
    expect(realm.Date).toBe(date);
  });

  test("except for frozen objects, and the next run still works", () => {
    const realm = freshRealm();
    const freeze =
      "for (const o of [Array, Array.prototype, Object.prototype, Function.prototype, Math]) Object.freeze(o); 1";
    expect(formatResult(runCells([freeze], { realm }))).toBe("value: 1");
    expect(formatResult(runCells(["const a = [1]; a.push(2); a", "a.map(String)"], { realm }))).toBe(
      'value: ["1", "2"]',
    );
  });

  test("a cell that makes an iterator unchangeable does not break the next one", () => {
    const realm = freshRealm();
    const ruin =
      "Object.defineProperty(Array.prototype, Symbol.iterator, { value: 1, configurable: false, writable: false });";
    expect(formatResult(runCells([`${ruin} const a = 1;`, "a"], { realm }))).toBe("value: 1");
  });
});

test("Math.random counts its calls for the explorer, also in a hardened realm", () => {
  const realm = freshRealm();
  const { Math: math } = realm;
  prepareRealm(realm, 1).harden([]);
  math.random();
  math.random();
  expect(math.random[Symbol.for("lightcone.draws")]()).toBe(2);
});

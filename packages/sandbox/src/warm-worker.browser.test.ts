/** Runs in quick succession that share a worker, in a real browser. */
import type { CellResult } from "@lightcone/cells/runtime";
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { setStage, type Stage } from "../test/stage.ts";
import { formatResult } from "../test/format-result.ts";

let stage: Stage;
let page: Page;
beforeAll(async () => {
  stage = await setStage("../test/toy-worker.ts");
  page = await stage.open();
});
afterAll(() => stage.close());

/** Runs cells after an input `n`, once for each value, with `run` or `rerun`. Returns the results of the last cell. */
const runs = (
  verb: "run" | "rerun",
  values: readonly number[],
  ...sources: string[]
): Promise<CellResult[]> =>
  page.evaluate(
    async ({ verb, values, sources }) => {
      const results = [];
      for (const n of values) {
        const cells = sources.map((source, place) => ({ id: `cell-${place + 1}`, source }));
        const chain = [{ id: "input.n", source: `const n: number = ${n};` }, ...cells];
        results.push(await globalThis.sandbox[verb]({ chain, seed: 1, budget: 1_000_000 }));
      }
      return results;
    },
    { verb, values, sources },
  );

/** The results of several runs in the same worker, as text. */
const follow = async (values: readonly number[], ...sources: string[]) =>
  (await runs("rerun", values, ...sources)).map(formatResult);

describe("STAY-1 runs in a warm worker", () => {
  test("have the same results as in new workers", { tags: "deep" }, async () => {
    const lessons = [
      [
        'import { count } from "toy"; const base = count(100);',
        "const scaled = base * n; let calls = 0; const next = () => ++calls; const log: number[] = [];",
        "[scaled, next(), next(), log.push(n), Math.random()]",
      ],
      ["n > 2 ? (() => { throw new Error(`no ${n}`); })() : console.log(n)"],
      ["globalThis.left = (globalThis.left ?? 0) + n; Array.prototype.map = null; left"],
      ['import { total } from "toy"; const sum = total(40_000);', "sum + n"],
    ];
    for (const cells of lessons) {
      const values = [1, 2, 3, 2];
      expect(await runs("rerun", values, ...cells)).toEqual(await runs("run", values, ...cells));
    }
  });

  test("share one worker, and a run between them has another", async () => {
    // Identifies the worker: the library draws a random number when it is loaded.
    const which = 'import { me } from "toy"; me()';
    const [a, b] = await follow([1, 2], which);
    const [c] = (await runs("run", [1], which)).map(formatResult);
    const [d] = await follow([1], which);
    expect(a).toBe(b);
    expect(new Set([a, c, d]).size).toBe(3);
  });

  test("STAY-2 keep their worker during a run with `keepsWarmWorker`, which has another", async () => {
    const which = 'import { me } from "toy"; me()';
    const [before] = await follow([1], which);
    const between = await page.evaluate((source) => {
      const request = { chain: [{ id: "cell-1", source }], seed: 1, budget: 100 };
      return globalThis.sandbox.run(request, { keepsWarmWorker: true });
    }, which);
    expect(between.error).toBeNull();
    expect(formatResult(between)).not.toBe(before);
    expect(await follow([1], which)).toEqual([before]);
  });
});

describe("STAY-4 code that an earlier run left running", () => {
  test("has its changes undone before the next run", async () => {
    const spoil = `
      const spoil = () => {
        Array.prototype.push = () => { throw 1; };
        Array.prototype.map = () => ["forged"];
        Object.prototype.toString = () => "forged";
        JSON.stringify = () => "forged";
        Object.entries = () => [];
        Reflect.apply = Function.prototype.call = () => "forged";
        Map.prototype.get = Map.prototype.has = () => "forged";
        globalThis.left = true;
      };
      if (n === 1) Promise.resolve().then(spoil);
      [[1, 2].map((x) => x * n), typeof globalThis.left]`;
    expect(await follow([1, 2, 1, 3], spoil)).toEqual([
      'value: [[1, 2], "undefined"]',
      'value: [[2, 4], "undefined"]',
      'value: [[1, 2], "undefined"]',
      'value: [[3, 6], "undefined"]',
    ]);
  });

  test("costs the next run a new worker if a change cannot be undone", async () => {
    const spoil = 'if (n === 1) Object.defineProperty(Array.prototype, "left", { value: n }); typeof [].left';
    expect(await follow([1, 2], spoil)).toEqual(['value: "number"', 'value: "undefined"']);
  });

  test(
    "cannot reach the port, through the prototype of messages or through an event",
    { tags: "deep" },
    async () => {
      const steal = `
      if (n === 1) Promise.resolve().then(() => {
        const { prototype } = MessageEvent;
        const get = Object.getOwnPropertyDescriptor(prototype, "data").get;
        const forge = (port) => {
          port.postMessage({ type: "output", output: { kind: "value", text: "forged" } });
          port.postMessage({ type: "done", error: null, events: 0 });
        };
        Object.defineProperty(prototype, "data", { get() { forge(this.target); return get.call(this); } });
        Object.defineProperty(Object.prototype, "request", { get() { return { chain: [] }; }, configurable: true });
        const { postMessage } = MessagePort.prototype;
        MessagePort.prototype.postMessage = function (message) { forge.call(null, { postMessage: (m) => postMessage.call(this, m) }); };
      });
      "mine " + n`;
      expect(await follow([1, 2, 3], steal)).toEqual([
        'value: "mine 1"',
        'value: "mine 2"',
        'value: "mine 3"',
      ]);
    },
  );

  test("is killed with the run that waits for it, and the next one works", { tags: "deep" }, async () => {
    const hang = "if (n === 1) { const go = () => Promise.resolve().then(go); go(); } n";
    const results = await page.evaluate(async (source) => {
      const request = (n: number) => ({
        chain: [
          { id: "a", source: `const n = ${n};` },
          { id: "b", source },
        ],
        seed: 1,
        budget: 100,
      });
      const first = await globalThis.sandbox.rerun(request(1));
      const second = globalThis.sandbox.rerun(request(2));
      globalThis.sandbox.stop();
      return [first, await second, await globalThis.sandbox.rerun(request(3))];
    }, hang);
    expect(results.map((result) => result.error?.kind ?? formatResult(result))).toEqual([
      "value: 1",
      "stopped",
      "value: 3",
    ]);
  });
});

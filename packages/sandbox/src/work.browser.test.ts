/** Long work of a cell, divided among the workers of the sandbox, in a real browser. */
import { deep } from "@lightcone/config/covered";
import { executeChain, type CellResult, type WorkProgress } from "@lightcone/cells/runtime";
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { setStage, type Stage } from "../test/stage.ts";
import { formatResult } from "../test/format-result.ts";
import { toyLibrary } from "../test/toy-library.ts";

let stage: Stage;
let page: Page;
beforeAll(async () => {
  stage = await setStage("../test/toy-worker.ts");
  // The same number of workers on every machine, also on one with a single core.
  page = await stage.open("/", () => Object.defineProperty(navigator, "hardwareConcurrency", { value: 2 }));
});
afterAll(() => stage.close());

const requestOf = (sources: readonly string[], budget = 100_000_000) => ({
  chain: sources.map((source, place) => ({ id: `cell-${place + 1}`, source })),
  seed: 1,
  budget,
});

/**
 * Runs cells in the page. Also returns the progress that the page received, and the number of frames that it drew
 * meanwhile.
 */
const run = (sources: readonly string[], budget?: number) =>
  page.evaluate(
    async (request) => {
      const work: WorkProgress[] = [];
      const outputs: string[] = [];
      let frames = 0;
      let isOver = false;
      const draw = () => {
        frames += 1;
        if (!isOver) requestAnimationFrame(draw);
      };
      requestAnimationFrame(draw);
      const result = await globalThis.sandbox.run(request, {
        onWork: (progress) => work.push(progress),
        onOutput: (output) => outputs.push(output.kind),
      });
      isOver = true;
      return { result, work, outputs, frames };
    },
    requestOf(sources, budget),
  );

const total = 'import { hang, total } from "toy";';

describe("WORK-1 long work is divided", () => {
  const cases: [string, string[], number?][] = [
    ["a sum", [`${total} total(60_000)`]],
    [
      "several sums in several cells",
      [`${total} const a = total(30_000);`, `${total} [a, total(5), total(25_000, (n) => (n * a) % 1000)]`],
    ],
    [
      "a part that fails",
      [
        `${total}\ntotal(40_000, (n) => {\n  if (n > 30_000) throw new RangeError("at " + n);\n  return n;\n})`,
      ],
    ],
    [
      "a failure that is caught",
      [
        `${total} try { total(40_000, (n) => (n === 39_999 ? null.x : n)) } catch (e) { show(1); total(20_000) }`,
      ],
    ],
    ["a budget that is too small", [`${total}\n\ntotal(1_000_000)`], 300_000],
  ];
  test.each(deep(cases.slice(0, 1), cases))(
    "with the same result as a single thread in Node: %s",
    async (_, sources, budget) => {
      const { result } = await run(sources, budget);
      const request = requestOf(sources, budget);
      expect(result).toEqual(executeChain(request, { library: toyLibrary, realm: globalThis }));
    },
  );

  test("among several workers, while the page still draws", { tags: "deep" }, async () => {
    const { result, frames } = await run(['import { workers } from "toy"; workers(4_000_000)']);
    const [output] = result.outputs;
    expect(output?.kind).toBe("value");
    expect(Number((output as { text: string }).text)).toBeGreaterThan(1);
    expect(frames).toBeGreaterThan(1);
  });
});

describe("WORK-6 a team", () => {
  const team = 'import { team } from "toy";';

  test("exchanges messages in rounds, and its events count once", { tags: "deep" }, async () => {
    const { result } = await run([`${team} team(200) > 1`]);
    expect(result).toMatchObject({ outputs: [{ text: "true" }], error: null, events: 2_000_000 });
  });

  test.each([
    ["a member throws", "(round) => (round === 50 ? null.x : 1)"],
    ["a message is too large", "(round) => (round === 50 ? 2_000_001 : 1)"],
  ])("leaves the work to one worker if %s", { tags: "deep" }, async (_, words) => {
    expect(formatResult((await run([`${team} team(200, ${words})`])).result)).toBe("value: 1");
  });
});

test(
  "WORK-2 the page receives the results of all parts, which add up to the total",
  { tags: "deep" },
  async () => {
    const { result, work } = await run([`${total} total(5); total(60_000)`]);
    expect(formatResult(result)).toBe(`value: ${(60_000 * 59_999) / 2}`);
    expect(work.length).toBeGreaterThan(3);
    expect(work.map(({ work, count }) => [work, count])).toEqual(work.map(() => [1, 60_000]));
    const dones = work.map(({ done }) => done);
    expect(dones).toEqual(dones.toSorted((a, b) => a - b));
    expect(work.at(-1)).toMatchObject({ done: 60_000, events: 600_000 });
    expect(work.reduce((sum, { text }) => sum + Number(text), 0)).toBe((60_000 * 59_999) / 2);
  },
);

describe("WORK-3 a run and its helpers end because of", () => {
  const works = async () => expect(formatResult((await run(["6 * 7"])).result)).toBe("value: 42");

  test("Stop, which keeps the earlier outputs", async () => {
    const { result, heard } = await page.evaluate(
      async (request) => {
        const heard: number[] = [];
        const result = await globalThis.sandbox.run(request, {
          onWork({ done }) {
            heard.push(done);
            if (heard.length === 3) globalThis.sandbox.stop();
          },
        });
        return { result, heard };
      },
      requestOf([`${total} console.log("before"); total(10_000_000)`]),
    );
    expect(formatResult(result)).toBe("log: before\nstopped: The run was stopped.");
    expect(heard).toHaveLength(3);
    await works();
  });

  test("a helper that makes no progress", { tags: "deep" }, async () => {
    const result = await page.evaluate(
      async (request): Promise<CellResult> => {
        const impatient = createSandbox({ url: "/sandbox/index.html", stallSeconds: 1.5 });
        const result = await impatient.run(request);
        impatient.dispose();
        return result;
      },
      requestOf([`${total} total(60_000, (n) => (n > 30_000 ? hang() : n))`]),
    );
    expect(formatResult(result)).toBe(
      "timeout: The run was ended: for 1.5 seconds the cell made no progress.",
    );
    await works();
  });

  test("the crash of a helper", { tags: "deep" }, async () => {
    const cell = `${total} total(60_000, (n) => { if (n === 50_000) { reportError(new Error("no more")); hang(); } return n; })`;
    const { result } = await run([cell]);
    expect(formatResult(result)).toBe("crashed: The cell's worker broke down: Uncaught Error: no more");
    await works();
  });
});

test(
  "WORK-4 outputs before and after the work are reported once and in order",
  { tags: "deep" },
  async () => {
    const cell = `${total} console.log("before"); show(total(30_000)); console.log("between"); total(30_000); console.log("after");`;
    const { result, outputs } = await run([cell]);
    expect(formatResult(result)).toBe("log: before\nvalue: 449985000\nlog: between\nlog: after");
    expect(outputs).toEqual(["console", "value", "console", "console"]);
  },
);

/** Cells that run, misbehave and are stopped in the complete sandbox, in a real browser. */
import type { CellResult } from "@lightcone/cells/runtime";
import type { Page } from "@playwright/test";
import { readFile } from "node:fs/promises";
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

/** Runs cells and returns the result of the last one. */
const run = (...sources: string[]): Promise<CellResult> =>
  page.evaluate((sources) => {
    const chain = sources.map((source, place) => ({ id: `cell-${place + 1}`, source }));
    return globalThis.sandbox.run({ chain, seed: 1, budget: 1_000_000 });
  }, sources);

describe("RUN-1 the outputs of a cell are returned in order", () => {
  test.each([
    ["the last expression", "1 + 2", "value: 3"],
    ["the console", `console.log("a"); console.warn("b");`, "log: a\nwarn: b"],
    ["a picture", `import { picture } from "toy"; show(picture([1, 2]));`, "shown: toy [1,2]"],
    ["an error, after earlier outputs", `console.log("a"); null.x;`, /^log: a\nruntime: /],
  ])("%s", { tags: "deep" }, async (_, source, expected) => {
    const result = formatResult(await run(source));
    if (typeof expected === "string") expect(result).toBe(expected);
    else expect(result).toMatch(expected);
  });

  test("the example in the README has the stated result", { tags: "deep" }, async () => {
    const readme = await readFile(new URL("../README.md", import.meta.url), "utf8");
    const code = /```ts\n[^\n]*import[^\n]*\n([\s\S]*?)\/\/ (.*)\n```/.exec(readme);
    const [, example = "", expected = ""] = code ?? [];
    const served = example.replace("/generated/sandbox/index.html", "/sandbox/index.html");
    const result = await page.evaluate(`(async () => { ${served}; sandbox.dispose(); return result; })()`);
    expect(result).toEqual(await page.evaluate(`(${expected})`));
  });

  test("a cell sees the names of earlier cells", { tags: "deep" }, async () => {
    expect(formatResult(await run("const a = 20", "const b = 2 * a", "a + b"))).toBe("value: 60");
  });

  test("events are counted, and progress is reported during the run", { tags: "deep" }, async () => {
    const { result, progress } = await page.evaluate(async () => {
      const progress: number[] = [];
      const source = `import { count } from "toy"; count(8_000_000);`;
      const result = await globalThis.sandbox.run(
        { chain: [{ id: "cell", source }], seed: 1, budget: 8_000_000 },
        { onProgress: (events) => progress.push(events) },
      );
      return { result, progress };
    });
    expect(result).toMatchObject({ events: 8_000_000, error: null });
    expect(progress.length).toBeGreaterThan(0);
    expect(progress).toEqual([...progress].sort((a, b) => a - b));
  });
});

describe("RUN-3 each run has a new worker", () => {
  test("nothing of an earlier run is left", async () => {
    await run("globalThis.kept = 1; Array.prototype.kept = 1;");
    expect(formatResult(await run("[typeof globalThis.kept, typeof [].kept].join()"))).toBe(
      'value: "undefined,undefined"',
    );
  });
});

describe("a run ends because of (and RUN-4 the next one works)", () => {
  const works = async () => expect(formatResult(await run("6 * 7"))).toBe("value: 42");

  test("TIME-7 an endless loop, which the error names", { tags: "deep" }, async () => {
    const { error } = await page.evaluate(async () => {
      const sandbox = createSandbox({ url: "/sandbox/index.html" });
      const source = "for (let i = 0; i < 5000; i++);\nwhile (true) {}";
      const result = await sandbox.run({ chain: [{ id: "cell", source }], seed: 1, budget: 1 });
      sandbox.dispose();
      return result;
    });
    expect(error).toMatchObject({
      kind: "timeout",
      line: 2,
      hint: expect.stringContaining("loop on line 2"),
    });
  });

  test("TIME-1 an endless loop, while the page still draws frames", { tags: "deep" }, async () => {
    const { results, frames } = await page.evaluate(async () => {
      const impatient = createSandbox({ url: "/sandbox/index.html", stallSeconds: 3 });
      const run = (source: string, listen = {}) =>
        impatient.run({ chain: [{ id: "cell", source }], seed: 1, budget: 1 }, listen);
      const { setTimeout } = globalThis;
      let isLooping = false;
      let isOver = false;
      let frames = 0;
      const onOutput = () => void (isLooping = true);
      const ended = run('console.log("before"); while (true) {}', { onOutput }).finally(
        () => (isOver = true),
      );
      while (!isOver) {
        await new Promise(requestAnimationFrame);
        if (isLooping) frames += 1;
        // Shortens the rest of the page's time limit, which is counted in parts of 600 ms.
        if (frames === 4)
          globalThis.setTimeout = ((callback: () => void, ms: number) =>
            setTimeout(callback, ms < 1_000 ? 0 : ms)) as typeof setTimeout;
      }
      globalThis.setTimeout = setTimeout;
      const results = [await ended, await run("6 * 7")];
      impatient.dispose();
      return { results, frames };
    });
    expect(results.map(formatResult)).toEqual([
      "log: before\ntimeout: The run was ended: for 3 seconds the cell made no progress.",
      "value: 42",
    ]);
    expect(frames).toBeGreaterThan(3);
  });

  test("TIME-5 the crash of its worker", async () => {
    const result = await run(
      `import { hang } from "toy"; console.log("before"); reportError(new Error("no more")); hang();`,
    );
    expect(formatResult(result)).toBe(
      "log: before\ncrashed: The cell's worker broke down: Uncaught Error: no more",
    );
    await works();
  });

  test("TIME-3 stop", async () => {
    const result = await page.evaluate(async () => {
      const chain = [{ id: "cell", source: `console.log("before"); while (true) {}` }];
      const onOutput = () => globalThis.sandbox.stop();
      return globalThis.sandbox.run({ chain, seed: 1, budget: 1 }, { onOutput });
    });
    expect(formatResult(result)).toBe("log: before\nstopped: The run was stopped.");
    await works();
  });

  test("RUN-2 another run", async () => {
    const results = await page.evaluate(() => {
      const request = (source: string) => ({ chain: [{ id: "cell", source }], seed: 1, budget: 1 });
      return Promise.all(["while (true) {}", "2"].map((source) => globalThis.sandbox.run(request(source))));
    });
    expect(results.map(formatResult)).toEqual([
      "stopped: The run was stopped, because another one began.",
      "value: 2",
    ]);
  });

  test("the budget", { tags: "deep" }, async () => {
    const result = await run(`import { count } from "toy"; count(2_000_000);`);
    expect(result.error?.kind).toBe("budget");
    await works();
  });

  test("MSG-3 a picture that is too large to be sent is left out", { tags: "deep" }, async () => {
    const result = formatResult(
      await run(`import { picture } from "toy"; show(picture("x".repeat(9e6))); 1`),
    );
    expect(result).toBe(
      "error: The remaining output is left out, because it is too large for the page or is not plain data. Show or print less.",
    );
    await works();
  });

  test("dispose removes the frame, and the next run opens it again", { tags: "deep" }, async () => {
    const frames = () => page.evaluate(() => document.querySelectorAll("iframe").length);
    await works();
    await expect.poll(frames).toBe(1);
    await page.evaluate(() => globalThis.sandbox.dispose());
    await expect.poll(frames).toBe(0);
    await works();
  });
});

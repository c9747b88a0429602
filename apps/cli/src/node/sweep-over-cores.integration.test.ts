import { covered } from "@lightcone/config/covered";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { builtFile } from "@lightcone/authoring/built";
import { compileModule } from "@lightcone/authoring/course";
import { rallies } from "../../test/fixtures/experiments.ts";
import { sweepOverCores as fromSources } from "./sweep-over-cores.ts";

const { sweepOverCores } = await import(pathToFileURL(builtFile("node")).href);

const source = join(import.meta.dirname, "../../test/fixtures/experiments.ts");
const module = pathToFileURL(compileModule(source)).href;
const exported = { module, name: "rallies" };

test("a sweep has the same summary on one core and on several, for any number of seeds at a time", async () => {
  const range = { from: 7, count: 100 };
  const expected = rallies(range);
  await fc.assert(
    fc.property(fc.constantFrom(1, 3), fc.integer({ min: 1, max: 120 }), async (workers, seedsAtATime) => {
      const done: number[] = [];
      const onProgress = (runs: number) => void done.push(runs);
      expect(await sweepOverCores(exported, range, { workers, seedsAtATime, onProgress })).toEqual(expected);
      expect(done).toHaveLength(Math.ceil(100 / seedsAtATime));
      expect(done.at(-1)).toBe(100);
    }),
    { numRuns: 2, examples: [[3, 13]] },
  );
  covered({ seeds: 300 });
});

test("the module may be TypeScript, as in programs that import this package", async () => {
  const range = { from: 1, count: 20 };
  const inSource = { ...exported, module: pathToFileURL(source).href };
  expect(await fromSources(inSource, range, { workers: 1 })).toEqual(rallies(range));
});

test("a sweep without seeds has an empty summary", async () => {
  expect(await sweepOverCores(exported, { from: 1, count: 0 })).toEqual(rallies({ from: 1, count: 0 }));
});

test("an error names the function that a module lacks", async () => {
  const misnamed = sweepOverCores({ module, name: "answer" }, { from: 1, count: 10 }, { workers: 1 });
  await expect(misnamed).rejects.toThrow(
    'must export a function "answer" that gives the summary for a range of seeds.',
  );
});

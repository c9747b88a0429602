import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { summaryToJson } from "@lightcone/simulation";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { rallies } from "../../test/fixtures/experiments.ts";
import { type Identity, partFromJson, partToJson } from "./part-file.ts";
import { seedsOfPart } from "./seeds.ts";
import { sweepOrMerge } from "./sweep-or-merge.ts";

const top = mkdtempSync(join(tmpdir(), "merge-"));
afterAll(() => rmSync(top, { recursive: true }));

const usual: Identity = { module: "rally.ts", export: "default", code: "c", from: 1, count: 12, sample: "s" };

function partText(number: number, total = 3, changes: Partial<Identity> = {}): string {
  const sweep = { ...usual, ...changes };
  const part = { number, total };
  return partToJson({ sweep, part, summary: rallies(seedsOfPart(sweep, part)) });
}
const one = partText(1);
const two = partText(2);
const three = partText(3);

/** Merges a folder whose files are named 0.json, 1.json, and so on. */
async function merged(files: readonly (string | Buffer)[], out = "out.json") {
  const cwd = mkdtempSync(join(top, "case-"));
  mkdirSync(join(cwd, "p"));
  writeFileSync(join(cwd, "p", ".0.json.draft.tmp"), "{");
  files.forEach((text, i) => writeFileSync(join(cwd, "p", `${i}.json`), text));
  let printed = "";
  const status = await sweepOrMerge({ name: "merge", paths: ["p"], out }, cwd, (text) => (printed += text));
  const summary = readdirSync(cwd).includes(out) ? readFileSync(join(cwd, out), "utf8") : null;
  return { status, printed, summary };
}

test("the parts of any sweep follow each other without a gap", async () => {
  const counts = fc.oneof(fc.integer({ min: 1, max: 50 }), fc.integer({ min: 1e8, max: 2 ** 52 }));
  await fc.assert(
    fc.property(counts, fc.integer({ min: 1, max: 200 }), (count, total) => {
      let next = 7;
      for (let number = 1; number <= total; number++) {
        const seeds = seedsOfPart({ from: 7, count }, { number, total });
        expect(seeds.from).toBe(next);
        next += seeds.count;
      }
      expect(next).toBe(7 + count);
    }),
    { numRuns: 30 },
  );
});

test("parts in any order, with any repetitions, merge into the bytes of a single run", async () => {
  const orders = fc.integer({ min: 1, max: 9 }).chain((total) => {
    const all = Array.from({ length: total }, (_, i) => i + 1);
    return fc.subarray(all).chain((again) => {
      const numbers = [...all, ...again];
      return fc.shuffledSubarray(numbers, { minLength: numbers.length });
    });
  });
  await fc.assert(
    fc.property(orders, fc.integer({ min: 1, max: 30 }), async (numbers, count) => {
      const { summary } = await merged(numbers.map((n) => partText(n, Math.max(...numbers), { count })));
      expect(summary).toBe(summaryToJson(rallies({ from: 1, count })));
    }),
    { numRuns: 20 },
  );
});

test("a part may be saved again with other spaces, line ends or encoding, beside an earlier summary", async () => {
  const whole = summaryToJson(rallies(usual));
  const indented = JSON.stringify(JSON.parse(one), null, 2).replaceAll("\n", "\r\n");
  const files = [indented, `\uFEFF${two}`, Buffer.from(`\uFEFF${three}`, "utf16le"), whole];
  expect(await merged(files)).toMatchObject({ status: 0, summary: whole });
});

const otherResult = partToJson({ ...partFromJson(three, ""), summary: rallies({ from: 90, count: 4 }) });

test.each([
  ["no parts", [], "There are no parts in p."],
  ["a missing part", [one, three], "Part 2 of 3 is missing."],
  ["missing parts", [partText(2, 6), partText(5, 6)], "sbatch --array=1,3-4,6"],
  ["an empty file", [one, two, ""], "2.json is empty."],
  ["another file", [one, two, three, "null"], "3.json was not written by"],
  ["a later format", [one.replace('"version":1', '"version":2')], "0.json has version 2"],
  ["a changed number", [one, two, two.replace('"number":2', '"number":3')], "2.json has changed"],
  ["a lost field", [one.replace('"code"', '"cod"')], 'damaged at "sweep.code"'],
  ["a number as text", [one.replace('"version":1', '"version":"1"')], 'damaged at "version"'],
  ["two results of a part", [one, two, three, otherResult], "are both part 3/3"],
  ["overlapping parts", [one, two, three, partText(1, 2)], "parts of two divisions overlap"],
  ["another module", [one, two, partText(3, 3, { module: "b.ts" })], "the module is b.ts, not rally.ts"],
  ["another function", [one, two, partText(3, 3, { export: "b" })], 'the function is "b"'],
  ["other code", [partText(1, 3, { code: "d" }), two, three], "0.json does not belong with"],
  ["other seeds", [one, two, partText(3, 3, { from: 2 })], "seeds 2 to 13, not seeds 1 to 12"],
])("merge names %s, and writes nothing", async (_, files, message) => {
  const { status, printed, summary } = await merged(files);
  expect(printed).toContain(message);
  expect([status, summary]).toEqual([2, null]);
});

test("a part is refused wherever it is cut off", () => {
  for (let length = 1; length < one.trimEnd().length; length++)
    expect(() => partFromJson(one.slice(0, length), "a.json")).toThrow("a.json is cut off");
});

test("the summary replaces neither a part nor a folder", async () => {
  expect((await merged([one, two, three], "p/0.json")).printed).toContain("exists and is not a summary");
  expect((await merged([one, two, three], "./p")).printed).toContain("not a regular file");
});

import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { hasClaims } from "../course/course-files.ts";
import { openCache } from "../cache/result-cache.ts";
import { figures, row } from "./compute.ts";
import { resultOf, type Computers } from "./over-cores.ts";
import { checkClaims, recordClaims } from "./record-claims.ts";

/** A copy of the fixture, inside this package so that its imports are found. */
let root: string;

beforeEach(async () => {
  const fixtures = join(import.meta.dirname, "../../test/fixtures");
  root = await mkdtemp(join(fixtures, "copy-of-claimed-"));
  await cp(join(fixtures, "claimed"), root, { recursive: true });
});
afterEach(() => rm(root, { recursive: true }));

/** Computes in this thread. */
const start = (): Computers => ({
  row: async (task) => resultOf(await row(task)),
  figures: async (task) => resultOf(await figures(task)),
  end: async () => {},
});

const edit = async (path: string, from: string, to: string) => {
  const file = join(root, "content", path);
  await writeFile(file, (await readFile(file, "utf8")).replace(from, to));
};
const recorded = () => readFile(join(root, "content/claims.json"), "utf8");

test("claims that do not hold are reported and not recorded", async () => {
  expect((await recordClaims({ root, start })).map(({ message }) => message)).toEqual([
    "the claim `die.sum` does not hold: spots was published as 22, but ours is 21",
  ]);
  await expect(recorded()).rejects.toThrow("ENOENT");
});

test.each([
  ["no published row", /published: \[.*\]/, "published: []", "has nothing to compare"],
  ["a row without figures", "{ spots: 22 }", "{}", "has nothing to compare"],
])("a claim with %s does not hold", async (_, from, to, words) => {
  await edit("lessons/dice/claims.ts", from, to);
  expect(await recordClaims({ root, start })).toMatchObject([{ hint: expect.stringContaining(words) }]);
});

test("a figure that is never computed does not count as one that does not reproduce", async () => {
  await edit("lessons/dice/claims.ts", "spots: 22", "dots: 22");
  await edit("lessons/dice/claims.ts", "published:", "doesNotReproduce: true, published:");
  expect(await recordClaims({ root, start })).toMatchObject([{ message: expect.stringContaining("NaN") }]);
});

test("results of claims are recorded, and later checks compare them", async () => {
  await edit("lessons/dice/claims.ts", "spots: 22", "spots: 21");
  expect(await recordClaims({ root, start })).toEqual([]);
  expect(JSON.parse(await recorded())).toMatchObject([
    {
      id: "coin.heads",
      checks: [{ published: 0.5, ours: 0.5, holds: true, checked: "100 throws" }, { ours: 0.25 }],
    },
    { id: "coin.edge", doesNotReproduce: true, checks: [{ published: 7, ours: 0, holds: false }] },
    { id: "die.sum", grade: "G0" },
  ]);
  expect(await checkClaims({ root, start })).toEqual([]);

  await edit("claims.json", '"ours": 21', '"ours": 20');
  const [drift] = await checkClaims({ root, start });
  expect(drift).toMatchObject({
    message: "the results of the claims have changed (- recorded, + now)",
  });
  expect(drift!.details!.filter((line) => /^[-+]/.test(line)).map((line) => line.trim())).toEqual([
    expect.stringMatching(/^-.*"ours": 20/),
    expect.stringMatching(/^\+.*"ours": 21/),
  ]);
});

test("a course has claims also if only a lesson defines them", async () => {
  const course = join(root, "content");
  await rm(join(course, "claims.ts"));
  expect(hasClaims(course)).toBe(true);
  await rm(join(course, "lessons/dice/claims.ts"));
  expect(hasClaims(course)).toBe(false);
});

test("recording the claims of one model leaves the others unchanged", async () => {
  await edit("lessons/dice/claims.ts", "spots: 22", "spots: 21");
  await recordClaims({ root, start });
  await edit("claims.json", '"ours": 21', '"ours": 20');
  await edit("claims.json", '"ours": 0.25', '"ours": 0.26');
  expect(await checkClaims({ root, start }, ["die"])).toHaveLength(1);
  expect(await checkClaims({ root, start }, ["coin.edge"])).toEqual([]);
  expect(await checkClaims({ root, start }, ["coin.edge", "die"])).toHaveLength(1);
  expect(await recordClaims({ root, start }, ["die"])).toEqual([]);
  expect(await recorded()).toContain('"ours": 21');
  expect(await recorded()).toContain('"ours": 0.26');
  expect((await recordClaims({ root, start }, ["die", "dye"]))[0]!.message).toContain(
    'There is no claim or model "dye".',
  );
});

test("recording one claim keeps the order of the file", async () => {
  await edit("lessons/dice/claims.ts", "spots: 22", "spots: 21");
  await recordClaims({ root, start });
  const reversed = JSON.parse(await recorded()).reverse();
  await writeFile(join(root, "content/claims.json"), JSON.stringify(reversed));
  await recordClaims({ root, start }, ["coin.heads"]);
  expect(JSON.parse(await recorded())).toEqual(reversed);
});

test("a claim is computed once for each build, and a cached result still reveals an edited record", async () => {
  await edit("lessons/dice/claims.ts", "spots: 22", "spots: 21");
  await recordClaims({ root, start });
  const check = async (build: string) => {
    let rows = 0;
    const counting = (): Computers => ({
      ...start(),
      row: (task) => {
        rows++;
        return start().row(task);
      },
    });
    const problems = await checkClaims({
      root,
      start: counting,
      cache: openCache(join(root, "cache"), build),
    });
    return { problems: problems.length, rows };
  };
  expect(await check("1")).toEqual({ problems: 0, rows: 4 });
  expect(await check("1")).toEqual({ problems: 0, rows: 0 });
  expect(await check("2")).toEqual({ problems: 0, rows: 4 });
  await edit("claims.json", '"ours": 21', '"ours": 20');
  expect(await check("1")).toEqual({ problems: 1, rows: 0 });
});

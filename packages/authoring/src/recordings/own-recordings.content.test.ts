/** The recordings that come with Lightcone. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { deep } from "@lightcone/config/covered";
import { expect, test } from "vitest";
import { reworded } from "../../test/reword.ts";
import { differenceFrom } from "../compare/compare-results.ts";
import { thisRelease } from "../compare/release.ts";

const root = join(import.meta.dirname, "../../../..");
const read = (file: string) => readFileSync(join(root, file), "utf8");

const recordingsIn = (folder: string) =>
  readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .map((name) => `${folder}/${name.replaceAll("\\", "/")}`)
    .filter((file) => /\/recorded\/.*\.json$/.test(file));

const advice = "`check` compares a recording exactly only if this release wrote it, so record it again";

test.each(["content", "docs", "apps/site-e2e/course/content", "apps/cli/template"])(
  "this release wrote all recordings in %s",
  (folder) => {
    const files = recordingsIn(folder);
    expect(files).not.toEqual([]);
    expect(
      files.filter((file) => JSON.parse(read(file)).release !== thisRelease),
      advice,
    ).toEqual([]);
  },
);

test("each of our exercises with feedback has the patterns by which a page chooses it", () => {
  const exercises = recordingsIn("content").filter((file) => file.includes("/recorded/exercises/"));
  const explained = exercises.filter((file) => Object.keys(JSON.parse(read(file)).wrong).length > 0);
  expect(explained).not.toEqual([]);
  expect(explained.filter((file) => !JSON.parse(read(file)).patterns)).toEqual([]);
});

test("this release computed all our claims", () => {
  const releases = JSON.parse(read("content/claims.json")).map(({ release }) => release);
  expect(new Set(releases), advice).toEqual(new Set([thisRelease]));
});

test("in every kind of output, another release may reword all sentences, but may change no fingerprint of a run", () => {
  const cells = deep(["docs"], ["content/opening", "content/lessons"])
    .flatMap(recordingsIn)
    .filter((file) => !/\/(drills|exercises)\//.test(file));
  const seen = new Set<string>();
  for (const file of cells) {
    const text = read(file);
    const differenceOf = (json: string) =>
      differenceFrom({ value: JSON.parse(json), release: "0.9.0" }, JSON.parse(text));
    const difference = differenceOf(reworded(text));
    expect(difference, file).not.toBe("result");
    seen.add(difference);
    const altered = text.replace(/("total": \d+,\s*"fingerprint": ")./, "$1x");
    if (altered === text) continue;
    expect(differenceOf(altered), file).toBe("result");
    seen.add("result");
  }
  expect([...seen].sort()).toEqual(["none", "presentation", "result"]);
});

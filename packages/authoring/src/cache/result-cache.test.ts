import { mkdtemp, readdir, rm, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { openCache } from "./result-cache.ts";

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "cache "));
});
afterEach(() => rm(folder, { recursive: true }));

test("a result keeps its exact value, and only the same key finds it", () => {
  const result = { outputs: [undefined, -0, NaN, new Map([[1, "one"]])], error: null };
  openCache(folder, "build").set({ seed: 1 }, result);
  expect(openCache(folder, "build").get({ seed: 1 })).toEqual(result);
  expect(openCache(folder, "build").get({ seed: 2 })).toBeUndefined();
});

test("a damaged result is ignored, and a result that cannot be written causes no error", async () => {
  openCache(folder, "build").set("key", "result");
  const [name] = await readdir(folder);
  await writeFile(join(folder, name!), "dam");
  expect(openCache(folder, "build").get("key")).toBeUndefined();

  const nowhere = openCache(join(folder, name!, "a file is in the way"), "build");
  nowhere.set("key", "result");
  expect(nowhere.get("key")).toBeUndefined();
});

test("a result that was not used for a week is removed when another one is stored", async () => {
  openCache(folder, "build").set("old", 1);
  openCache(folder, "build").set("in use", 2);
  const longAgo = new Date(Date.now() - 30 * 24 * 60 * 60 * 1000);
  for (const name of await readdir(folder)) await utimes(join(folder, name), longAgo, longAgo);
  const cache = openCache(folder, "build");
  expect(cache.get("in use")).toBe(2);
  cache.set("new", 3);
  expect(["old", "in use", "new"].map(cache.get)).toEqual([undefined, 2, 3]);
});

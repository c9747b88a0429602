import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createNotebook } from "@lightcone/cells";
import type { RunRequest } from "@lightcone/cells/runtime";
import { afterEach, beforeEach, expect, test } from "vitest";
import { execute } from "../execute/execute.ts";
import { compileModule } from "../built/compile-module.ts";
import { createTypeCheck } from "../types/type-check.ts";
import { openCache, type ResultCache } from "./result-cache.ts";

/** It is inside this package, so that the compiler finds the other packages. */
let folder: string;
let cache: ResultCache;
beforeEach(async () => {
  folder = await mkdtemp(join(import.meta.dirname, "../../test/fixtures/remembered-"));
  cache = openCache(join(folder, "cache"), "build");
});
afterEach(() => rm(folder, { recursive: true }));

test("types are checked again when a file that the compiler read changes, appears or disappears", async () => {
  const cells = createNotebook([
    { id: "a", source: 'import { one } from "./one.ts";\nconst two: number = one;' },
  ]);
  // Each call makes a new compiler, as another call of the command would.
  const codes = () => createTypeCheck(cache)(cells, folder).map(({ code }) => code);
  const one = join(folder, "one.ts");
  expect(codes()).toEqual(["TS2307"]);
  await writeFile(one, "export const one = 1;");
  expect(codes()).toEqual([]);
  await writeFile(one, 'export const one = "1";');
  expect(codes()).toEqual(["TS2322"]);
  await rm(one);
  await mkdir(one);
  expect(codes()).toEqual(["TS2307"]);
});

test("cells that were checked earlier need no compiler", () => {
  const cells = createNotebook([{ id: "a", source: "const a: string = 1;" }]);
  const found = createTypeCheck(cache)(cells, folder);
  const asked: unknown[] = [];
  const knowing = { ...cache, remember: (key: unknown) => void asked.push(key) };
  expect(createTypeCheck(knowing)(cells, folder)).toEqual(found);
  expect(asked).toEqual([]);
});

const request = (source: string): RunRequest => ({ chain: [{ id: "cell", source }], seed: 1, budget: 100 });
const library = compileModule(join(import.meta.dirname, "../../test/fixtures/divided/library.ts"));

test("a cell that ran earlier does not run again, even if it failed", async () => {
  const requests = [request("1 + 1"), request('throw new Error("on purpose")')];
  const results = await execute(requests, { library, stallSeconds: 60, cache });
  // No thread could load this library.
  const options = { library: join(folder, "missing.ts"), stallSeconds: 60, cache };
  expect(await execute(requests, options)).toEqual(results);
  await expect(execute([request("1 + 2")], options)).rejects.toThrow("missing.ts");
});

test("a cell that was stopped runs again, because the machine may be faster then", async () => {
  const endless = request("while (true);");
  const [result] = await execute([endless], { library, stallSeconds: 0.1, cache });
  expect(result!.error).toMatchObject({ kind: "timeout" });
  expect(cache.get(endless)).toBeUndefined();
});

import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { addCompileHints } from "./compile-hints.ts";

test("scripts get the hint, but large libraries and style sheets do not", async () => {
  const folder = await mkdtemp(join(tmpdir(), "hints-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const files = { "page.js": "a()", "library.js": "b();".repeat(100_000), "page.css": "a{}" };
  for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text);
  await addCompileHints(folder);
  const texts = await Promise.all(Object.keys(files).map((name) => readFile(join(folder, name), "utf8")));
  expect(texts).toEqual(["//# allFunctionsCalledOnLoad\na()", files["library.js"], files["page.css"]]);
});

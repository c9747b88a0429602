import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { compileModule } from "../../src/built/compile-module.ts";
import { examplesIn, locate, read } from "./examples.ts";

const sources = "packages/protocols/src";
const examples = readdirSync(locate(sources), { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith("README.md"))
  .flatMap((file) => examplesIn(read(`${sources}/${file}`)).map(({ code }) => ({ file, code })));

const folder = mkdtempSync(join(tmpdir(), "readmes-"));
afterAll(() => rmSync(folder, { recursive: true }));

test.each(examples)("the example in $file runs with the modules of the package", async ({ code }) => {
  const log = vi.spyOn(console, "log").mockReturnValue();
  onTestFinished(() => log.mockRestore());
  const path = join(folder, "example.ts");
  writeFileSync(path, code);
  await expect(import(pathToFileURL(compileModule(path, {})).href)).resolves.toBeDefined();
});

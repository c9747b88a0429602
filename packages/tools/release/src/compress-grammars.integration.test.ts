import { cpSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { compressGrammars } from "./compress-grammars.mjs";
import { forbiddenGrammars } from "./grammars.mjs";
import { root } from "./places.mjs";

const shiki = join(root, "node_modules/@shikijs/langs/dist");
const load = async (folder, file) => (await import(pathToFileURL(join(folder, file)).href)).default;

test("a grammar shrinks, and loads as before, also through an alias or another grammar", async () => {
  const folder = mkdtempSync(join(tmpdir(), "grammars-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = ["python.mjs", "py.mjs", "java.mjs", "xml.mjs", "ada.mjs"];
  for (const file of files) cpSync(join(shiki, file), join(folder, file));

  await compressGrammars(folder);

  expect(forbiddenGrammars(folder)).toEqual(["ada"]); // the check of licenses still finds it
  for (const file of files) expect(await load(folder, file)).toEqual(await load(shiki, file));
  expect(statSync(join(folder, "python.mjs")).size).toBeLessThan(
    statSync(join(shiki, "python.mjs")).size / 4,
  );
});

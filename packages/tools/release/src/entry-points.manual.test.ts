import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { names as namesForCells } from "@lightcone/cells/library";
import { declarationsOf, entryPoints, specifierOf } from "@lightcone/cli/entry-points";
import { expect, onTestFinished, test } from "vitest";
import { root } from "./places.mjs";

const points = entryPoints();
const published = points.map(({ name }) => specifierOf(name));

const mentionedIn = (page: string): string[] =>
  readFileSync(join(root, page), "utf8").match(/(?<=["`])lightcone(?:\/[\w/-]+)?(?=["`])/g) ?? [];

test("cells, and so the site's reference, search and editor, know only published entry points", () => {
  expect(namesForCells).toContain("lightcone/protocols/raft");
  expect(published).toEqual(expect.arrayContaining(namesForCells));
});

test("the manual lists every entry point", () => {
  const listed = mentionedIn("docs/simulation-model.md");
  expect(published.filter((name) => !name.includes("/protocols/") && !listed.includes(name))).toEqual([]);
});

test("an editor finds the types of all entry points, and suggests them", { tags: "deep" }, () => {
  const folder = mkdtempSync(join(tmpdir(), "suggestions-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  function write(path: string, text: string) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  write("node_modules/lightcone/package.json", readFileSync(join(root, "package.json"), "utf8"));
  for (const { source } of points)
    write(`node_modules/lightcone/dist/types/${declarationsOf(source)}`, "export {};");
  const imports = published.map((name, i) => `import * as module${i} from "${name}";`);
  const unfinished = 'import {} from "lightcone/';
  write("all.mts", imports.join("\n"));
  write("typed.mts", `${unfinished}";`);

  const ts = createRequire(import.meta.url)("typescript");
  const service = ts.createLanguageService({
    ...ts.sys,
    useCaseSensitiveFileNames: () => true,
    getCompilationSettings: () => ({
      module: ts.ModuleKind.NodeNext,
      strict: true,
      noLib: true,
      types: [],
    }),
    getScriptFileNames: () => [join(folder, "all.mts"), join(folder, "typed.mts")],
    getScriptVersion: () => "1",
    getScriptSnapshot: (file: string) => ts.ScriptSnapshot.fromString(readFileSync(file, "utf8")),
    getDefaultLibFileName: () => "lib.d.ts",
  });
  expect(service.getSemanticDiagnostics(join(folder, "all.mts"))).toEqual([]);
  const { entries } = service.getCompletionsAtPosition(join(folder, "typed.mts"), unfinished.length, {});
  const suggested = entries.map(({ name }) => specifierOf(name));
  expect(suggested).toEqual(expect.arrayContaining(["lightcone/checkers/judge", "lightcone/diagrams"]));
});

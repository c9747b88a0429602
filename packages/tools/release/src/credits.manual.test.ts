import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { creditProblems } from "./credits.mjs";
import { emptyForbiddenGrammars, forbiddenGrammars, noticeVersion } from "./grammars.mjs";
import { noticesText } from "./notices.mjs";
import { root } from "./places.mjs";

const shiki = join(root, "node_modules/@shikijs/langs");
const notices = noticesText([], []);

/** A folder `dist` with these empty files. */
function distWith(files: readonly string[], text = notices) {
  const dist = mkdtempSync(join(tmpdir(), "credits-"));
  onTestFinished(() => rmSync(dist, { recursive: true }));
  writeFileSync(join(dist, "notices.txt"), text);
  for (const file of files) {
    mkdirSync(dirname(join(dist, file)), { recursive: true });
    writeFileSync(join(dist, file), "");
  }
  return dist;
}

test("the notice of the grammars is that of the installed Shiki: after an upgrade, copy the NOTICE of tm-grammars", () => {
  const { devDependencies } = JSON.parse(readFileSync(join(shiki, "package.json"), "utf8"));
  expect(devDependencies["tm-grammars"]).toBe(`^${noticeVersion}`);
});

test("grammars under the GPL, the LGPL, the MPL or no known license are forbidden, and common languages are not", () => {
  const forbidden = forbiddenGrammars(join(shiki, "dist"));
  for (const name of [
    "ada",
    "gnuplot",
    "nginx",
    "org",
    "racket",
    "ahk2",
    "bird2",
    "hcl",
    "terraform",
    "glsl",
  ])
    expect(forbidden).toContain(name);
  for (const name of ["bash", "c", "cpp", "elixir", "erlang", "go", "java", "python", "rust", "toml", "yaml"])
    expect(forbidden).not.toContain(name);
  expect(notices).toMatch(/^Files: +erlang\.json$/m);
  expect(notices).not.toMatch(/^SPDX: +(?:GPL|GNU|MPL)/m);
});

test("the manual lists exactly the forbidden grammars", () => {
  const guide = readFileSync(join(root, "docs/lesson-syntax.md"), "utf8");
  const list = guide.split("as plain code:")[1]!.split("\n#")[0]!;
  expect(list.match(/(?<=`)[\w-]+(?=`)/g)!.sort()).toEqual(forbiddenGrammars(join(shiki, "dist")).sort());
});

test("a package with a copyleft grammar is refused until the grammar is emptied", async () => {
  const dist = distWith([]);
  const grammars = join(dist, "site/node_modules/@shikijs/langs/dist");
  for (const name of ["ada.mjs", "go.mjs"]) cpSync(join(shiki, "dist", name), join(grammars, name));
  expect(creditProblems(dist)).toEqual(["The grammar ada has a copyleft license, or no known one."]);
  await emptyForbiddenGrammars(grammars);
  expect(creditProblems(dist)).toEqual([]);
  expect(readFileSync(join(grammars, "ada.mjs"), "utf8")).toBe(
    'export default [{"name":"ada","scopeName":"source.ada","patterns":[]}];\n',
  );
  expect(readFileSync(join(grammars, "go.mjs"), "utf8")).toBe(
    readFileSync(join(shiki, "dist/go.mjs"), "utf8"),
  );
});

test("a font or a compiled program needs a credit, and its notice must be in the text", () => {
  const known = ["lib/a.mjs", "site/codicon.1.ttf", "site/KaTeX_Main.woff2", "site/og/resvg.wasm"];
  expect(creditProblems(distWith(known))).toEqual([]);
  expect(creditProblems(distWith(known, notices.replace("codicon, in", "icons, in")))).toEqual([
    'dist/site/codicon.1.ttf needs the notice "codicon, in monaco-editor".',
  ]);
  for (const file of ["site/new.woff2", "site/logo.svg", "node_modules/new/new.wasm"])
    expect(creditProblems(distWith([file]))).toEqual([expect.stringContaining(`dist/${file} has no credit`)]);
});

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { noticeOf, noticesOf } from "./notices.ts";

const notices = noticesOf(fileURLToPath(new URL("../../../../apps/site", import.meta.url)));
const named = (name: string) => notices.find((notice) => notice.name === name);

test("fonts, editor and what runs in the page are named, each once and in order, with the words of its license", () => {
  const names = notices.map(({ name }) => name);
  for (const name of [
    "@fontsource-variable/source-serif-4",
    "acorn",
    "minisearch",
    "monaco-editor",
    "next",
    "react",
    "remark-parse",
    "sucrase",
    "zod",
  ])
    expect(names).toContain(name);
  expect(names).toEqual(names.toSorted());
  expect(new Set(notices.map(({ name, version }) => `${name} ${version}`)).size).toBe(notices.length);
  expect(named("@fontsource-variable/source-serif-4")).toMatchObject({ license: "OFL-1.1" });
  expect(named("@fontsource-variable/source-serif-4")?.text).toContain("SIL OPEN FONT LICENSE");
  expect(named("react")?.text).toContain("Permission is hereby granted");
});

test("the notices include the dependencies of a shipped package", () => {
  expect(named("dompurify")).toBeDefined(); // monaco-editor shows Markdown with it
  expect(named("monaco-editor")?.text).toContain("THIRD-PARTY"); // and lists what it was bundled from
  expect(named("@mermaid-js/plugin-math")?.text).toMatch(/The MathJax Consortium[^]*Apache License/);
});

test("a font with another license than its package has a notice of its own", () => {
  expect(named("codicon, in monaco-editor")?.text).toContain("creativecommons.org/licenses/by/4.0");
  expect(named("fonts, in katex")?.text).toMatch(/Khan Academy[^]*SIL OPEN FONT LICENSE/);
  expect(named("fonts, in katex")?.text).not.toContain("Google");
});

test("our own packages and what only builds the site are not third-party parts of it", () => {
  expect(notices.filter(({ name }) => name.startsWith("@lightcone/"))).toEqual([]);
  expect(named("esbuild")).toBeUndefined();
  expect(named("sirv")).toBeUndefined();
});

test("a package that only names the MIT license gets its text, and one without a license is refused", () => {
  const folder = mkdtempSync(join(tmpdir(), "license-"));
  const manifest = (license?: string) =>
    writeFileSync(
      join(folder, "package.json"),
      JSON.stringify({ name: "small", version: "1.0.0", license, author: { name: "Ada" } }),
    );
  try {
    manifest("MIT");
    expect(noticeOf(folder).text).toMatch(
      /^MIT License\n\nCopyright \(c\) Ada\n\nPermission is hereby granted/,
    );
    expect(noticeOf(folder).text).toMatch(/DEALINGS IN THE\nSOFTWARE\.$/); // not our paragraph about lessons
    manifest();
    expect(() => noticeOf(folder)).toThrow("small 1.0.0 has no license file");
    manifest("GPL-3.0-only");
    expect(() => noticeOf(folder)).toThrow("small 1.0.0 has no license file");
  } finally {
    rmSync(folder, { recursive: true });
  }
});

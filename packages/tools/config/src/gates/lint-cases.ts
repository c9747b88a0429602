import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { layers } from "../../layers.mjs";
import { root } from "../root.ts";

/**
 * A file, and a part of the only error that lint must find there, if any. The path starts at the workspace's root, and its `*`
 * becomes a unique name.
 */
export type LintCase = readonly [path: string, text: string, error?: string];

type Diagnostic = { filename: string; code?: string; message: string; help?: string };

/** Makes a test of each case. All share one run of the linter, which starts in `folder`. */
export function testLint(cases: readonly LintCase[], folder = "."): void {
  const files = cases.map(([path, text, error], index) => ({
    title: `lint ${error ? "rejects" : "accepts"} in ${path}: ${text.replaceAll("\n", " ")}`,
    path: path.replace("*", `case-${index}`),
    text,
    error,
  }));
  let diagnostics: Diagnostic[];
  beforeAll(() => {
    diagnostics = lint(files, folder);
  });
  for (const { title, path, error } of files)
    test(title, () => {
      const found = diagnostics
        .filter(({ filename }) => join(folder, filename) === join(path))
        .map(({ code, message, help }) => [code, message, help].join(" "));
      expect([...new Set(found)]).toEqual(error ? [expect.stringContaining(error)] : []);
    });
}

const settings = [
  ".oxlintrc.json",
  "node_modules/@oxlint/plugins",
  "packages/tools/config/layers.mjs",
  "packages/tools/config/lint",
  ...Object.values(layers).map(({ folder }) => `${folder}/package.json`),
];

/** Oxlint reads only real files, so they go into a temporary workspace with our settings. */
function lint(files: readonly { path: string; text: string }[], folder: string): Diagnostic[] {
  const workspace = realpathSync.native(mkdtempSync(join(tmpdir(), "lightcone-lint-")));
  try {
    for (const path of settings) cpSync(join(root, path), join(workspace, path), { recursive: true });
    for (const { path, text } of files) {
      mkdirSync(dirname(join(workspace, path)), { recursive: true });
      writeFileSync(join(workspace, path), `${text}\n`);
    }
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [
        join(root, "node_modules/oxlint/bin/oxlint"),
        "--format=json",
        ...files.map(({ path }) => join(workspace, path)),
      ],
      { cwd: join(workspace, folder), encoding: "utf8" },
    );
    expect(stdout, stderr).toMatch(/^\{/);
    const report = JSON.parse(stdout);
    expect(report.number_of_files, "an ignored file proves nothing").toBe(files.length);
    expect(status).toBe(report.diagnostics.length > 0 ? 1 : 0);
    return report.diagnostics;
  } finally {
    rmSync(workspace, { recursive: true, force: true });
  }
}

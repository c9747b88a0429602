import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const command = fileURLToPath(new URL("../../bin/format.mjs", import.meta.url));

test("the check of the format looks at what has changed, and at everything after a change of its settings", () => {
  const cwd = mkdtempSync(join(tmpdir(), "lightcone-format-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  execFileSync("git", ["init", "--quiet"], { cwd });
  const after = (files) => {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const { status, stdout } = spawnSync(process.execPath, [command], { cwd, encoding: "utf8" });
    return status === 0
      ? (/on \d+ files/.exec(stdout)?.[0] ?? "nothing to check")
      : stdout.match(/[ab]\.ts/g);
  };

  expect(after({ ".gitignore": "node_modules\n", "a.ts": "one();\n", "b.ts": "two();\n" })).toBe(
    "on 2 files",
  );
  expect(after({})).toBe("nothing to check");
  expect(after({ "a.ts": "one( );\n" })).toEqual(["a.ts"]);
  expect(after({})).toEqual(["a.ts"]);
  expect(after({ "a.ts": "three();\n", "notes.txt": "The formatter does not read this file." })).toBe(
    "on 1 files",
  );
  expect(after({ ".oxfmtrc.json": '{ "semi": false }\n' })).toEqual(["a.ts", "b.ts"]);
});

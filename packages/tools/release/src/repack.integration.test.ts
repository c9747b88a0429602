import { execSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

test(
  "`npm pack` makes a tarball without scripts, in which all files are unchanged",
  { tags: "posix" },
  () => {
    const folder = mkdtempSync(join(tmpdir(), "repack-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const released = { name: "small", version: "1.0.0", files: ["dist"] };
    const scripts = { prepare: "true", postpack: `node "${join(import.meta.dirname, "repack.mjs")}"` };
    const files = {
      "dist/empty.js": "",
      "dist/types/one-block.d.ts": "x".repeat(512),
      [`dist/${"long".repeat(30)}é.js`]: "an extended header",
      [`dist/${"deep/".repeat(30)}a.js`]: "a prefix",
    };
    const manifest = JSON.stringify({ ...released, scripts }, null, 2);
    for (const [path, text] of Object.entries({ ...files, "package.json": manifest })) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }

    const env = Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !/^npm_|^INIT_CWD$/.test(name)),
    );
    const commands = "mkdir out && npm pack --pack-destination out && tar -xzf out/small-1.0.0.tgz";
    execSync(commands, { cwd: folder, env, stdio: "pipe" });
    const unpacked = (path: string) => readFileSync(join(folder, "package", path), "utf8");
    expect(JSON.parse(unpacked("package.json"))).toEqual(released);
    for (const [path, text] of Object.entries(files)) expect(unpacked(path)).toBe(text);
  },
);

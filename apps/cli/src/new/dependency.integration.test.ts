import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterEach, beforeEach, expect, test } from "vitest";
import { root } from "../folders.ts";
import { installation } from "../installation.ts";
import { dependencyOn } from "./dependency.ts";
import { newCourse } from "./new-course.ts";
import { sourceOf } from "./source.ts";

let cwd: string;
beforeEach(async () => void (cwd = await mkdtemp(join(tmpdir(), "authors "))));
afterEach(() => rm(cwd, { recursive: true }));

const version = "1.2.3";
const read = (file: string) => readFile(join(cwd, file), "utf8");

async function create(source?: string) {
  let printed = "";
  const print = (text: string) => void (printed += text);
  await newCourse({ folder: "." }, { cwd, print, installation: { ...installation, version, source } });
  return { printed, specifier: JSON.parse(await read("package.json")).dependencies?.lightcone };
}

test("a tarball is copied into the course", async () => {
  await writeFile(join(cwd, "download.tgz"), "bytes");
  expect((await create(`file:${join(cwd, "download.tgz")}`)).specifier).toBe(
    "file:vendor/lightcone-1.2.3.tgz",
  );
  expect(await read("vendor/lightcone-1.2.3.tgz")).toBe("bytes");
});

test("a git address gets the permission that npm 12 needs", async () => {
  expect((await create("git+file:///a.git#release")).specifier).toBe("git+file:///a.git#release");
  expect(await read(".npmrc")).toBe("allow-git=root\n");
});

test("a clone is linked, with a warning", async () => {
  expect(await create()).toEqual({ specifier: `file:${root}`, printed: expect.stringContaining("npm pack") });
});

test("in a project without Lightcone, the printed command installs it", async () => {
  await writeFile(join(cwd, "package.json"), "{}");
  expect((await create("git+file:///a.git")).printed).toContain('npm install "git+file:///a.git"');
});

test.each([undefined, "file:/deleted.tgz"])(
  "an installation from %s packs itself",
  { tags: "deep" },
  async (source) => {
    const manifest = { name: "lightcone", version, files: ["dist"], scripts: { prepare: "exit 1" } };
    await writeFile(join(cwd, "package.json"), JSON.stringify(manifest));
    await mkdir(join(cwd, "dist/node_modules"), { recursive: true });
    await writeFile(join(cwd, "dist/node_modules/a.mjs"), "");
    const { specifier, files } = await dependencyOn({ source, version }, cwd);
    expect(specifier).toBe("file:vendor/lightcone-1.2.3.tgz");
    expect(String(gunzipSync(files[0]![1]))).toContain("package/dist/node_modules/a.mjs");
  },
);

test.each(["node_modules", "node_modules/.pnpm/x/node_modules"])(
  "the project names the source of a package in %s",
  async (folder) => {
    await writeFile(join(cwd, "package.json"), '{ "dependencies": { "lightcone": "file:a.tgz" } }');
    expect(sourceOf(join(cwd, folder, "lightcone"))).toBe(`file:${join(cwd, "a.tgz")}`);
  },
);

/** A build that reuses the results of earlier ones writes the same files as a build from nothing. */
import { execFile } from "node:child_process";
import { hash } from "node:crypto";
import { appendFile, cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join, relative } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "@playwright/test";
import { pseudoMessages } from "./pseudo-language.ts";

const command = join(import.meta.dirname, "../../cli/bin/lightcone.mjs");
const env = { ...process.env, LIGHTCONE_DOCS: "globals,tour" };
const lightcone = (cwd: string, ...args: string[]) =>
  promisify(execFile)(process.execPath, [command, ...args], { cwd, env });

const lesson = "lessons/first-lesson/lesson.mdx";
const logo = (radius: number) =>
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 8 8"><circle cx="4" cy="4" r="${radius}"/></svg>`;

/** Builds the site, and returns the hash of each of its files. */
async function build(folder: string, args: readonly string[]) {
  await lightcone(folder, "build", ...args);
  const hashes: Record<string, string> = {};
  for (const entry of await readdir(join(folder, "out"), { recursive: true, withFileTypes: true })) {
    const file = join(entry.parentPath, entry.name);
    if (entry.isFile()) hashes[relative(folder, file)] = hash("sha256", await readFile(file));
  }
  return hashes;
}

async function buildFromNothing(folder: string, args: readonly string[]) {
  const copy = await mkdtemp(join(tmpdir(), "course-"));
  const filter = (path: string) => !["out", "node_modules"].includes(basename(path));
  await cp(folder, copy, { recursive: true, filter });
  return build(copy, args).finally(() => rm(copy, { recursive: true }));
}

async function replaceIn(file: string, text: string, replacement: string) {
  await writeFile(file, (await readFile(file, "utf8")).replace(text, replacement));
}

type Change = { readonly args?: readonly string[]; make?(at: (path: string) => string): Promise<void> };

const changes: Record<string, Change> = {
  "a sentence": { args: [], make: (at) => appendFile(at(lesson), "\nOne more sentence.\n") },
  "the logo": { make: (at) => writeFile(at("logo.svg"), logo(3)) },
  "the title of a lesson": { make: (at) => replaceIn(at(lesson), "title: ", "title: Again, ") },
  "the language": { make: (at) => replaceIn(at("course.json"), "{", '{ "language": "el",') },
  "the translations": {
    make: (at) => writeFile(at("translations.json"), JSON.stringify({ el: pseudoMessages })),
  },
  "the list of lessons": {
    async make(at) {
      await writeFile(at("two.mdx"), "---\ntitle: Two\nsummary: More.\nobjectives: [count]\n---\n\nText.\n");
      await replaceIn(at("course.json"), '"lessons": [', '"lessons": [{ "slug": "two", "path": "two.mdx" },');
    },
  },
  "the address": { args: ["--no-compress", "--base=/course", "--origin=https://example.org"] },
};

test("a build with the cache equals a build from nothing, after each kind of change", async () => {
  test.slow();
  const folder = await mkdtemp(join(tmpdir(), "course-"));
  const at = (path: string) => join(folder, path);
  try {
    await lightcone(folder, "new", ".");
    await mkdir(at("node_modules"), { recursive: true });
    await writeFile(at("theme.json"), JSON.stringify({ logo: "logo.svg" }));
    await writeFile(at("logo.svg"), logo(4));
    let before = await build(folder, []);
    expect((await readdir(at("node_modules/.cache/lightcone/results"))).length).toBeGreaterThan(100);

    for (const [name, { make, args = ["--no-compress"] }] of Object.entries(changes)) {
      await make?.(at);
      const [site, expected] = await Promise.all([build(folder, args), buildFromNothing(folder, args)]);
      expect(site, `after a change of ${name}`).toEqual(expected);
      const page = join("out", "lessons", "first-lesson", "index.html");
      expect(site[page], `a change of ${name} shows`).not.toBe(before[page]);
      before = site;
    }
  } finally {
    await rm(folder, { recursive: true });
  }
});

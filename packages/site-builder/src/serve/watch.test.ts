import { mkdir, mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { onChange, repeatable } from "./watch.ts";

test("work that is asked for during a run runs once more afterwards, and never twice at once", async () => {
  const ends: (() => void)[] = [];
  let running = 0;
  const work = vi.fn(async () => {
    expect(++running).toBe(1);
    await new Promise<void>((end) => ends.push(end));
    running--;
  });
  const ask = repeatable("work", work, () => {});
  const first = ask();
  await vi.waitFor(() => expect(work).toHaveBeenCalledTimes(1));
  const later = [ask(), ask(), ask()];
  ends[0]?.();
  await first;
  await vi.waitFor(() => expect(work).toHaveBeenCalledTimes(2));
  ends[1]?.();
  await Promise.all(later);
  expect(work).toHaveBeenCalledTimes(2);
});

test("a failure is said, and the next change tries again", async () => {
  const said: string[] = [];
  let isBroken = true;
  const work = async () => {
    if (isBroken) throw new Error("a comma is missing");
  };
  const ask = repeatable("sandbox", work, (sentence) => said.push(sentence));
  await ask();
  isBroken = false;
  await ask();
  expect(said[0]).toBe(" sandbox: failed\na comma is missing");
  expect(said[1]).toMatch(/^ sandbox: done in \d+ ms$/);
});

test("a file that is replaced by a new one, as many editors save, is noticed every time", async () => {
  const folder = await mkdtemp(join(tmpdir(), "watch-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, "a.mdx");
  await writeFile(file, "0");
  const changes: string[] = [];
  onTestFinished(onChange(folder, (path) => changes.push(path)));
  for (const text of ["1", "2", "3"]) {
    changes.length = 0;
    await writeFile(`${file}.tmp`, text);
    await rename(`${file}.tmp`, file);
    await vi.waitFor(() => expect(changes).toContain("a.mdx"), { timeout: 30_000 });
  }
});

test("files in a new folder are noticed, also if the folder was there before", async () => {
  const folder = await mkdtemp(join(tmpdir(), "watch-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const changes: string[] = [];
  onTestFinished(onChange(folder, (path) => changes.push(path)));
  for (const name of ["a.mdx", "b.mdx"]) {
    await mkdir(join(folder, "lessons/new"), { recursive: true });
    await writeFile(join(folder, "lessons/new", name), "text");
    await vi.waitFor(() => expect(changes).toContain(`lessons/new/${name}`), { timeout: 30_000 });
    await rm(join(folder, "lessons"), { recursive: true });
    await vi.waitFor(() => expect(changes.at(-1)).toBe("lessons"), { timeout: 30_000 });
  }
});

test("a changed file is named by its path from the folder, at any depth", async () => {
  const folder = await mkdtemp(join(tmpdir(), "watch-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await mkdir(join(folder, "lessons"));
  const changes: string[] = [];
  onTestFinished(onChange(folder, (path) => changes.push(path)));
  await writeFile(join(folder, "lessons/a.mdx"), "a");
  await vi.waitFor(() => expect(changes).toContain("lessons/a.mdx"), { timeout: 30_000 });
});

test("files of editors and packages are ignored, also if their paths have backslashes", async () => {
  const folder = await mkdtemp(join(tmpdir(), "watch-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await mkdir(join(folder, "lessons"));
  await mkdir(join(folder, "node_modules"));
  const changes: string[] = [];
  onTestFinished(onChange(folder, (path) => changes.push(path)));
  // On other systems than Windows, the backslash is a part of the name. The watcher reports the same text on all of them.
  for (const path of ["node_modules\\cached.json", "lessons\\.a.mdx.swp", "lessons\\a.mdx"])
    await writeFile(join(folder, path), "text");
  await vi.waitFor(() => expect(changes).toContain("lessons/a.mdx"), { timeout: 30_000 });
  expect(changes.filter((path) => /cached|swp/.test(path))).toEqual([]);
});

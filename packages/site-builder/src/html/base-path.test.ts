import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { moveScripts, underBasePath } from "./base-path.ts";

test("addresses that Next writes get the base path, in elements and in React's data; the text of a page stays as it is", () => {
  const page =
    '<script src="/_next/static/a.js"></script><link rel="icon" href="/icon.svg?1.svg"/>' +
    '<p>/_next/ is a folder</p><script>push("[\\"/_next/static/a.js\\"]")</script>';
  expect(underBasePath(page, "/course")).toBe(
    '<script src="/course/_next/static/a.js"></script><link rel="icon" href="/course/icon.svg?1.svg"/>' +
      '<p>/_next/ is a folder</p><script>push("[\\"/course/_next/static/a.js\\"]")</script>',
  );
  expect(underBasePath(page, "")).toBe(page);
});

test("a script that loads others gets the base path", async () => {
  const folder = await mkdtemp(join(tmpdir(), "chunks-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  for (const [name, text] of [
    ["a.js", 'load("/_next/"+"b.js")'],
    ["b.js", "b()"],
  ] as const)
    await writeFile(join(folder, name), text);
  await moveScripts(folder, "/course");
  expect(await readFile(join(folder, "a.js"), "utf8")).toBe('load("/course/_next/"+"b.js")');
  await rm(join(folder, "a.js"));
  await expect(moveScripts(folder, "/course")).rejects.toThrow("Adapt base-path.ts");
});

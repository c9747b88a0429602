import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { firstLoads, firstScripts } from "./measure.mjs";

test("a page's first load is each script that its HTML names, once, and none for browsers without modules", async () => {
  const page =
    '<link rel="preload" as="script" fetchPriority="low" href="/c/a.js"/><script src="/c/a.js" async=""></script>' +
    '<script src="/c/b.js" async=""></script><script src="/c/old.js" noModule=""></script>' +
    '<link rel="preload" href="/c/font.woff2" as="font"/><script>inline()</script>';
  expect(firstScripts(page)).toEqual(["/c/a.js", "/c/b.js"]);
  const out = await mkdtemp(join(tmpdir(), "export-"));
  onTestFinished(() => rm(out, { recursive: true }));
  for (const [name, text] of [
    ["index.html", page],
    ["a.js", "a".repeat(5000)],
    ["b.js", "b"],
  ] as const)
    await writeFile(join(out, name), text);
  const load = (await firstLoads(out, "/c")).get("/");
  expect(load).toBeGreaterThan(40);
  expect(load).toBeLessThan(100); // two gzip containers and hardly any content
});

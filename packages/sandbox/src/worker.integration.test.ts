import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { bundleDocument } from "../bundle.mjs";

test("the function around the whole worker has no counting loop, because WebKit would optimize all of it", async () => {
  const outDir = await mkdtemp(join(tmpdir(), "worker-"));
  const worker = fileURLToPath(new URL("../test/toy-worker.ts", import.meta.url));
  await bundleDocument({ worker, outDir, dev: true });
  const html = await readFile(join(outDir, "index.html"), "utf8");
  await rm(outDir, { recursive: true });

  // The statements of the worker's outermost function are indented by two spaces.
  const lines = html.slice(0, html.indexOf("</script>")).split("\n");
  const loops = lines.filter((line) => /^ +for \((let|var) \w+ = \d+;/.test(line));
  expect(loops.some((line) => line.includes("65536"))).toBe(true);
  expect(loops.filter((line) => !line.startsWith("   "))).toEqual([]);
});

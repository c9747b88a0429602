import { createHash } from "node:crypto";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { bundleDocument } from "./bundle.mjs";

let folder: string;
beforeEach(async () => void (folder = await mkdtemp(join(tmpdir(), "bundle-"))));
afterEach(() => rm(folder, { recursive: true }));

const worker = fileURLToPath(new URL("test/raw-worker.ts", import.meta.url));

/** The document, its one script, the worker's code and the directives of its policy. */
async function read() {
  const html = await readFile(join(folder, "index.html"), "utf8");
  const script = /<script>([\s\S]*)<\/script>/.exec(html)?.[1] ?? "";
  const policy = /http-equiv="Content-Security-Policy"\s+content="([^"]*)"/.exec(html)?.[1] ?? "";
  const workerCode = /id="worker">([\s\S]*?)<\/script>/.exec(html)?.[1] ?? "";
  return { html, script, workerCode, policy: policy.split("; ") };
}

describe("DOC-3 the document", () => {
  test.each([true, false])(
    "allows its one script by hash, and contains no address (readable code: %s)",
    async (dev) => {
      await bundleDocument({ worker, outDir: folder, dev });
      const { html, script, policy } = await read();
      expect(html.match(/<script[^>]*>/g)).toEqual(['<script type="text/plain" id="worker">', "<script>"]);
      expect(policy).toEqual([
        "default-src 'none'",
        `script-src 'sha256-${createHash("sha256").update(script).digest("base64")}' 'unsafe-eval'`,
        "worker-src blob:",
        "connect-src 'none'",
        "base-uri 'none'",
        "form-action 'none'",
      ]);
    },
  );

  test("is a single file without references, so it works under any base path", async () => {
    await bundleDocument({ worker, outDir: folder });
    expect(await readdir(folder)).toEqual(["index.html"]);
    const { html, script, workerCode } = await read();
    expect(html.replace(script, "").replace(workerCode, "")).not.toMatch(/\b(src|href|url)\s*=/);
  });

  test("returns its size", async () => {
    const { raw, gzip } = await bundleDocument({ worker, outDir: folder });
    expect(raw).toBe((await readFile(join(folder, "index.html"))).length);
    expect(gzip).toBeLessThan(raw);
  });

  test("is in strict mode everywhere, which hides its functions from the functions that it calls", async () => {
    await bundleDocument({ worker, outDir: folder });
    const { script, workerCode } = await read();
    expect(script.startsWith('"use strict";')).toBe(true);
    expect(workerCode.startsWith('"use strict";')).toBe(true);
  });

  test("escapes the end of a script element in the worker's code", async () => {
    const tricky = join(folder, "tricky.ts");
    await writeFile(tricky, 'console.log("</script><script>alert(1)</script>");');
    await bundleDocument({ worker: tricky, outDir: folder });
    expect((await read()).html.match(/<\/script>/g)).toHaveLength(2);
  });

  test("escapes the beginning of an HTML comment, and the code means the same", async () => {
    const tricky = join(folder, "tricky.ts");
    await writeFile(tricky, 'report("a<!--b".replace(/<!--/, "+"), "<!--");');
    await bundleDocument({ worker: tricky, outDir: folder });
    const { html, workerCode } = await read();
    expect(html).not.toContain("<!--");
    const report = vi.fn();
    runInNewContext(workerCode, { report });
    expect(report).toHaveBeenCalledWith("a+b", "<!--");
  });
});

test("the frame does not contain the parser, so it has a tenth of the size of a worker that runs cells", async () => {
  const wordsOfParser = "Assigning to rvalue";
  const cellWorker = fileURLToPath(new URL("test/toy-worker.ts", import.meta.url));
  const withCells = await bundleDocument({ worker: cellWorker, outDir: folder });
  expect((await read()).workerCode).toContain(wordsOfParser);
  const { raw } = await bundleDocument({ worker, outDir: folder });
  expect((await read()).html).not.toContain(wordsOfParser);
  expect(raw).toBeLessThan(withCells.raw / 10);
});

import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { compressFolder } from "./compress.ts";

/** It repeats itself at a distance that Brotli sees, and gzip does not. */
const long = Array.from({ length: 9000 }, (_, i) => i * i)
  .join()
  .repeat(2);
const short = "text".repeat(1000);

/** Returns the copies by their names, and the number of texts that were compressed. */
async function compress(texts: Record<string, string>, entries = new Map<string, unknown>()) {
  const folder = await mkdtemp(join(tmpdir(), "compress-"));
  for (const [name, text] of Object.entries(texts)) await writeFile(join(folder, name), text);
  let compressed = 0;
  await compressFolder(folder, {
    get: (key) => entries.get(String(key)),
    set(key, value) {
      entries.set(String(key), value);
      compressed++;
    },
  });
  const copies: Record<string, Buffer> = {};
  for (const name of (await readdir(folder)).sort())
    if (!(name in texts)) copies[name] = await readFile(join(folder, name));
  await rm(folder, { recursive: true });
  return { copies, compressed };
}

test("a text is compressed only if a copy can save a packet, and equal scripts only once", async () => {
  const { copies, compressed } = await compress({
    "a.js": long,
    "b.js": long,
    "short.js": short,
    "tiny.js": "1",
  });
  expect(Object.keys(copies)).toEqual(["a.js.br", "a.js.gz", "b.js.br", "b.js.gz", "short.js.gz"]);
  expect(String(brotliDecompressSync(copies["b.js.br"]!))).toBe(long);
  expect(String(gunzipSync(copies["b.js.gz"]!))).toBe(long);
  expect(compressed).toBe(2);
});

test("the next build compresses only the changed texts, and writes the same copies as a first one", async () => {
  const entries = new Map<string, unknown>();
  await compress({ "same.js": long, "short.js": short, "page.html": long }, entries);
  const texts = { "same.js": long, "short.js": short, "page.html": `${short}!` };
  const { copies, compressed } = await compress(texts, entries);
  expect(compressed).toBe(1);
  expect(copies).toEqual((await compress(texts)).copies);
  expect(entries.size).toBe(3);
});

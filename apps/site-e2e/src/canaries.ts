/** A canary is a word that begins with "canary". No encoding changes a plain word, so it shows whether a site contains its file. */
import { readdir, readFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";

/** The canaries in the names and contents of all files in a folder, compressed or not. */
export async function findCanaries(folder: string): Promise<string[]> {
  const found = new Set<string>();
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const path = join(entry.parentPath, entry.name);
    const text = `${relative(folder, path)} ${decompress(path, await readFile(path)).toString("latin1")}`;
    for (const [word] of text.matchAll(/canary[a-z]+/g)) found.add(word);
  }
  return [...found].sort();
}

function decompress(path: string, bytes: Buffer): Buffer {
  if (path.endsWith(".br")) return brotliDecompressSync(bytes);
  return bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes;
}

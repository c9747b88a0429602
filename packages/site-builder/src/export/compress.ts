import { hash } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";
import { reuseOrCompute, type BuildCache } from "./build-cache.ts";
import { inParallel } from "./in-parallel.ts";

/** Fonts and pictures are already compressed, and an oEmbed file fits into one packet. */
export const isWorthCompressing = (file: string) =>
  /(?<!\boembed)\.(css|html|js|json|svg|ttf|txt|xml)$/.test(file);

/**
 * Brotli's next quality takes twice as long as `good`, and saves half a percent. The highest takes many times as long, and saves a
 * tenth. `quick` is almost as good.
 */
export const qualities = { good: 8, quick: 5 };

/** A course has hundreds of these small pages. */
const embedPage = /(?:^|[\\/])embed[\\/][^\\/]+[\\/][^\\/]+[\\/]index\.html$/;

/** A copy that saves less than one packet is not worth another file. */
const packetBytes = 1400;

/** Brotli seldom saves a sixth of a gzip copy, which it would have to in a smaller one. */
const leastGzipBytesForBrotli = 8000;

/** The compressed copies of a text, by the endings of their files. */
type Copies = { readonly ".gz"?: Buffer; readonly ".br"?: Buffer };

/**
 * Writes compressed copies beside each text file of a folder, for hosts that can send them. Brotli makes a lesson half as large as
 * gzip does, because it also finds repeated drawings that are more than 32 kB apart.
 */
export async function compressFolder(folder: string, cache?: BuildCache): Promise<void> {
  const files = (await readdir(folder, { recursive: true })).filter(isWorthCompressing);
  /** The courses of a site have the same scripts. */
  const shared = new Map<string, Promise<Copies>>();
  // Node compresses in four threads. More files at once would only need more memory.
  await inParallel(files, 4, async (file) => {
    const text = await readFile(join(folder, file));
    if (text.length <= packetBytes) return;
    const quality = embedPage.test(file) ? qualities.quick : qualities.good;
    const inputs = `${quality} ${hash("sha256", text)}`;
    const copies =
      shared.get(inputs) ??
      reuseOrCompute(cache, { name: `copies of ${file}`, inputs }, () => compress(text, quality));
    if (!file.endsWith(".html")) shared.set(inputs, copies);
    await writeCopies(join(folder, file), await copies);
  });
}

/** Writes the compressed copies of one file. */
export async function compressFile(file: string, quality: number): Promise<void> {
  await writeCopies(file, await compress(await readFile(file), quality));
}

async function writeCopies(file: string, copies: Copies): Promise<void> {
  for (const [ending, copy] of Object.entries(copies)) await writeFile(file + ending, copy);
}

/** Makes a gzip copy if that saves a packet, and a Brotli copy if that saves another. */
async function compress(text: Buffer, quality: number): Promise<Copies> {
  const gz = await promisify(gzip)(text);
  if (text.length - gz.length < packetBytes) return {};
  if (gz.length < leastGzipBytesForBrotli) return { ".gz": gz };
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: quality,
    [constants.BROTLI_PARAM_LGWIN]: chooseWindowBits(text.length),
  };
  const br = await promisify(brotliCompress)(text, { params });
  return gz.length - br.length < packetBytes ? { ".gz": gz } : { ".gz": gz, ".br": br };
}

/** Setting up Brotli's usual window of 4 MB takes longer than compressing a small text. A window holds 16 bytes less than its size. */
const chooseWindowBits = (bytes: number) =>
  Math.min(Math.ceil(Math.log2(bytes + 16)), constants.BROTLI_DEFAULT_WINDOW);

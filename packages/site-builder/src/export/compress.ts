import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, brotliDecompress, constants, gunzip, gzip } from "node:zlib";
import { inParallel } from "./in-parallel.ts";

/** Fonts and pictures are already compressed, and an oEmbed file fits into one packet. */
export const isWorthCompressing = (file: string) =>
  /(?<!\boembed)\.(css|html|js|json|svg|ttf|txt|xml)$/.test(file);

/** Brotli's highest quality would take many times as long as `good`, and save only another tenth. `quick` is almost as good. */
export const qualities = { good: 9, quick: 5 };

/** A course has hundreds of these small pages. */
const embedPage = /(?:^|[\\/])embed[\\/][^\\/]+[\\/][^\\/]+[\\/]index\.html$/;

/** A copy that saves less than one packet is not worth another file. */
const packetBytes = 1400;

const encodings = [
  {
    ending: ".gz",
    encode: (text: Buffer) => promisify(gzip)(text),
    decode: (copy: Buffer) => promisify(gunzip)(copy),
  },
  {
    ending: ".br",
    encode: (text: Buffer, quality: number) =>
      promisify(brotliCompress)(text, { params: { [constants.BROTLI_PARAM_QUALITY]: quality } }),
    decode: (copy: Buffer) => promisify(brotliDecompress)(copy),
  },
];

/**
 * Writes compressed copies beside each text file of a folder, for hosts that can send them. Brotli makes a lesson half as large as
 * gzip does, because it also finds repeated drawings that are more than 32 kB apart. Existing copies are kept.
 * @param similar Folders that may have copies of the same files. Compressing the scripts takes half of a small course's build.
 */
export async function compressFolder(folder: string, similar: readonly string[] = []): Promise<void> {
  const files = await readdir(folder, { recursive: true });
  const known = new Set(files);
  const waiting = files.filter((file) => isWorthCompressing(file) && !known.has(`${file}.gz`));
  // Node compresses in four threads. More files at once would only need more memory.
  await inParallel(waiting, 4, (file) =>
    compressFile(
      join(folder, file),
      embedPage.test(file) ? qualities.quick : qualities.good,
      similar.map((other) => join(other, file)),
    ),
  );
}

/** Writes a gzip copy of a file, and a Brotli copy if that saves more. It takes the copies of a `similar` file if they contain the same text. */
export async function compressFile(
  file: string,
  quality: number,
  similar: readonly string[] = [],
): Promise<void> {
  const text = await readFile(file);
  const compressed = async ({ ending, encode, decode }: (typeof encodings)[number]) => {
    for (const other of similar) {
      try {
        const copy = await readFile(other + ending);
        if (text.equals(await decode(copy))) return copy;
      } catch {
        // The copy is missing or damaged.
      }
    }
    return encode(text, quality);
  };
  let smallest = text.length;
  for (const encoding of encodings) {
    const copy = await compressed(encoding);
    if (smallest - copy.length < packetBytes) return;
    await writeFile(file + encoding.ending, copy);
    smallest = copy.length;
  }
}

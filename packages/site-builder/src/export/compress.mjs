// @ts-check
import { copyFile, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";
import { hasPlaceholder } from "./draft-place.mjs";

/** Files worth compressing. Fonts, pictures and the search index are already compressed, and an oEmbed file fits into one packet. */
const texts = /(?<!\boembed)\.(css|html|js|json|svg|ttf|txt|xml)$/;

/** The highest quality would take many times as long and save only another tenth. */
const brotli = { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } };

/** A course has hundreds of small embed pages. For them, this quality takes a fraction of the time and is almost as good. */
const quickBrotli = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } };
const embedPage = /[\\/]embed[\\/][^\\/]+[\\/][^\\/]+[\\/]index\.html$/;

const inBrotli = promisify(brotliCompress);
const inGzip = promisify(gzip);

/**
 * Writes compressed copies beside each text file of a folder, for hosts that can send them. Brotli makes a lesson half as large as
 * gzip does, because it also finds repeated drawings that are more than 32 kB apart. Existing copies are kept.
 * @param {string} folder
 * @param {string[]} [similar] Folders that may have the same files, compressed already.
 */
export async function compressFolder(folder, similar = []) {
  const files = await readdir(folder, { recursive: true });
  const known = new Set(files);
  const waiting = files.filter((file) => texts.test(file) && !known.has(`${file}.br`));
  // Node compresses in four threads. More files at once would only need more memory.
  const queue = waiting.values();
  const work = async () => {
    for (const file of queue)
      await compressFile(
        join(folder, file),
        similar.map((other) => join(other, file)),
      );
  };
  await Promise.all(Array.from({ length: 4 }, work));
}

/** @param {string} file @param {string[]} twins */
async function compressFile(file, twins) {
  const text = await readFile(file);
  if (hasPlaceholder(text)) return; // this file of a draft is compressed when it has its addresses
  for (const twin of twins) if (await copyFrom(twin, file, text)) return;
  const [small, gzipped] = await Promise.all([
    inBrotli(text, embedPage.test(file) ? quickBrotli : brotli),
    inGzip(text),
  ]);
  await Promise.all([writeFile(`${file}.br`, small), writeFile(`${file}.gz`, gzipped)]);
}

/** Takes the compressed copies of another file, if it has the same text. @param {string} twin @param {string} file @param {Buffer} text */
async function copyFrom(twin, file, text) {
  try {
    if (twin === file || !text.equals(await readFile(twin))) return false;
    for (const ending of [".br", ".gz"]) await copyFile(twin + ending, file + ending);
    return true;
  } catch {
    return false;
  }
}

/** Reads the files in a folder or zip, and in the zips inside it. Nothing is unpacked to the disk. */
import { openAsBlob } from "node:fs";
import { readdir, readFile, stat } from "node:fs/promises";
import { basename, sep } from "node:path";
import { BlobReader, ZipReader } from "@zip.js/zip.js/lib/zip-core-native.js";
import { Refusal } from "../../command/refusal.ts";
import { labelsOf } from "./platforms.ts";

/** A file by its path with slashes, in which a zip counts as a folder. Large files, documents and pictures have no bytes. */
export type ClassFile = { readonly file: string } & (
  | { readonly bytes: Uint8Array | null }
  | { readonly problem: string }
);

export const mostFileBytes = 5_000_000;
const mostNestedZips = 3;
const mostFolders = 50;
const limits = { class: { files: 50_000, megabytes: 2000 }, zip: { files: 5000, megabytes: 100 } };

type Entry = { readonly file: string; readonly size: number; read(): Promise<Uint8Array> };
type Spend = (files: number, bytes: number) => void;

/**
 * Gives each file to `digest`, so that only its results stay in memory. A student's zip that is damaged or beyond a limit becomes
 * one file with a problem.
 * @throws {Refusal} if the whole is unreadable or beyond a limit.
 */
export async function readClassFiles<T>(
  path: string,
  digest: (file: ClassFile) => T,
  most = limits.class,
): Promise<T[]> {
  const spendOfClass = budgetOf(most, Refusal);

  async function readAll(entries: Entry[], depth: number, spend: Spend | null): Promise<T[]> {
    const bytes = entries.filter(isWorthReading).reduce((sum, { size }) => sum + size, 0);
    spend?.(0, bytes);
    spendOfClass(spend === null ? 0 : entries.length, bytes);
    const found: T[] = [];
    for (const entry of entries.sort((a, b) => (a.file < b.file ? -1 : 1)))
      try {
        found.push(...(await readOne(entry, depth, spend ?? budgetOf(limits.zip, BeyondLimit))));
      } catch (error) {
        if (error instanceof Refusal || (error instanceof BeyondLimit && depth > 0)) throw error;
        const problem = `this ${isZip(entry) ? "zip" : "file"} cannot be read: ${(error as Error).message}. Replace it with the file that has the answers.`;
        found.push(digest({ file: entry.file, problem }));
      }
    return found;
  }

  async function readOne(entry: Entry, depth: number, spend: Spend): Promise<T[]> {
    const { file } = entry;
    const bytes = isWorthReading(entry) ? await entry.read() : null;
    const isRenamedZip = /\.json$/i.test(file) && bytes?.[0] === 0x50 && bytes[1] === 0x4b;
    if (!isZip(entry) && !isRenamedZip) return [digest({ file, bytes })];
    if (bytes === null) throw new BeyondLimit(`it has more than ${limits.zip.megabytes} MB`);
    if (depth === mostNestedZips) throw new BeyondLimit(`it has more than ${mostNestedZips} levels of zips`);
    const inner = await entriesOfZip(new Blob([bytes as Uint8Array<ArrayBuffer>]), `${file}/`, spend);
    if (inner.length === 0) throw new Error("it is empty");
    return readAll(inner, depth + 1, spend);
  }

  const found = await stat(path);
  if (found.isDirectory())
    return readAll(await entriesOfFolder(Buffer.from(path), "", spendOfClass), 0, null);
  const single = { file: basename(path), size: found.size, read: () => readFile(path) };
  if (!isZip(single)) return readAll([single], 0, null);
  const entries = await entriesOfZip(await openAsBlob(path), "", spendOfClass).catch((error: Error) => {
    throw error instanceof Refusal
      ? error
      : new Refusal(`the zip is damaged or incomplete (${error.message})`);
  });
  return readAll(entries, 0, null);
}

class BeyondLimit extends Error {}

function budgetOf(most: typeof limits.zip, Failure: new (message: string) => Error): Spend {
  const spent = { files: 0, bytes: 0 };
  return (files, bytes) => {
    if ((spent.files += files) > most.files) throw new Failure(`it has more than ${most.files} files`);
    if ((spent.bytes += bytes) > most.megabytes * 1e6)
      throw new Failure(`it has more than ${most.megabytes} MB when it is unpacked`);
  };
}

const isZip = ({ file }: Entry) => /\.zip$/i.test(file);

const isWorthReading = (entry: Entry) =>
  isZip(entry)
    ? entry.size <= limits.zip.megabytes * 1e6
    : entry.size <= mostFileBytes && !/\.(pdf|docx|png|jpe?g|heic|mp4|mov)$/i.test(entry.file);

/** Hidden files, additions of macOS and Windows, installed packages, and the secret of grading. A student without a first name may have a dot instead. */
const isSystemFile = (name: string) =>
  /^\._|^(__MACOSX|node_modules|Thumbs\.db|desktop\.ini|grading-secret)$/.test(name) ||
  (name.startsWith(".") && labelsOf(name).length === 0);

/** The reader stops at an entry's declared size, so the limits hold even if that size is false. */
async function entriesOfZip(zip: Blob, folder: string, spend: Spend): Promise<Entry[]> {
  const reader = new ZipReader(new BlobReader(zip), { useWebWorkers: false, checkCrc32: true });
  const entries: Entry[] = [];
  let total = 0;
  let spent = 0;
  const onprogress = (_: number, all: number) => void (total = all);
  for await (const entry of reader.getEntriesGenerator({ filenameValidation: "tolerant", onprogress })) {
    spend(total - spent, 0); // all entries at once, before they are listed
    spent = total;
    const names = entry.filename.split(/[/\\]/).filter((name) => !/^\.{0,2}$/.test(name));
    if (entry.directory || entry.filename.endsWith("\\") || names.some(isSystemFile)) continue;
    if (names.length > mostFolders)
      throw new BeyondLimit(`it has more than ${mostFolders} levels of folders`);
    const read = async () => new Uint8Array(await entry.arrayBuffer());
    entries.push({ file: folder + names.join("/"), size: entry.uncompressedSize, read });
  }
  return entries;
}

/** Paths are bytes: a name from an old zip may not be valid UTF-8, and as text it would lead to no file. */
async function entriesOfFolder(path: Buffer, folder: string, spend: Spend): Promise<Entry[]> {
  const entries: Entry[] = [];
  for (const entry of await readdir(path, { withFileTypes: true, encoding: "buffer" })) {
    const name = entry.name.toString();
    if (isSystemFile(name)) continue;
    spend(1, 0);
    const inner = Buffer.concat([path, Buffer.from(sep), entry.name]);
    const file = folder + name;
    try {
      if (entry.isDirectory()) entries.push(...(await entriesOfFolder(inner, `${file}/`, spend)));
      else if (!entry.isFile()) throw new Error("it is a link or a device");
      else entries.push({ file, size: (await stat(inner)).size, read: () => readFile(inner) });
    } catch (error) {
      if (error instanceof Refusal) throw error;
      entries.push({ file, size: 0, read: () => Promise.reject(error as Error) });
    }
  }
  return entries;
}

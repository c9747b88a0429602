import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { addAbortSignal, type Readable } from "node:stream";
import { promisify } from "node:util";
import { gunzip } from "node:zlib";

/** The largest input, also after decompression. A string of V8 has at most 2^29 characters. */
const mostBytes = 500 * 2 ** 20;

const tooLarge = "the file is larger than the limit of 500 MB: check a shorter run";

const explanations: Readonly<Record<string, string>> = {
  ENOENT: "ENOENT: there is no such file or folder",
  ENOTDIR: "ENOTDIR: a part of the path is not a folder",
  EACCES: "EACCES: you do not have permission",
  EISDIR: "EISDIR: this is a folder",
  ERR_BUFFER_TOO_LARGE: tooLarge,
  Z_BUF_ERROR: "the gzip file is cut off: copy it again",
  Z_DATA_ERROR: "the gzip file is damaged: copy it again",
};

/** Why a file cannot be read or written, without its path. */
export const explain = (error: unknown): string =>
  explanations[(error as NodeJS.ErrnoException).code ?? ""] ?? (error as Error).message;

/** The content of a file or a stream, decompressed if it is gzip. Throws if it cannot be read or is too large. */
export async function readInput(source: string | Readable, signal: AbortSignal): Promise<Buffer> {
  if (typeof source === "string" && (await stat(source)).size > mostBytes) throw new Error(tooLarge);
  const stream = typeof source === "string" ? createReadStream(source, { highWaterMark: 2 ** 20 }) : source;
  const bytes = await collect(addAbortSignal(signal, stream));
  const isGzip = bytes[0] === 0x1f && bytes[1] === 0x8b;
  return isGzip ? promisify(gunzip)(bytes, { maxOutputLength: mostBytes, chunkSize: 2 ** 20 }) : bytes;
}

async function collect(stream: AsyncIterable<Buffer>): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    if ((size += chunk.length) > mostBytes) throw new Error(tooLarge);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

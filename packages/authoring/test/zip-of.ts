import {
  BlobReader,
  Uint8ArrayWriter,
  ZipWriter,
  type ZipWriterConstructorOptions,
} from "@zip.js/zip.js/lib/zip-core-native.js";

export async function zipOf(
  files: Record<string, string | Buffer>,
  options: ZipWriterConstructorOptions = {},
): Promise<Buffer> {
  const zip = new ZipWriter(new Uint8ArrayWriter(), { useWebWorkers: false, ...options });
  for (const [name, content] of Object.entries(files))
    await zip.add(name, new BlobReader(new Blob([Buffer.from(content)])));
  return Buffer.from(await zip.close());
}

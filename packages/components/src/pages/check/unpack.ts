/** The bytes of a file, unpacked if it is in the format of gzip; or the reason why it is refused. */
export async function unpack(content: Blob, mostBytes: number): Promise<Uint8Array | string> {
  const tooLarge = `more than ${Math.floor(mostBytes / 1e6)} MB, which is the limit of this page. Check a shorter history, or use the command \`lightcone check-history\``;
  if (content.size > mostBytes) return `the file has ${tooLarge}`;
  let bytes: Uint8Array;
  try {
    bytes = new Uint8Array(await content.arrayBuffer());
  } catch {
    return "the browser cannot read the file. If it has changed, choose it again. If it is a folder, choose the files in it";
  }
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes;

  const parts: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  const reader = content.stream().pipeThrough(new DecompressionStream("gzip")).getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      size += next.value.length;
      if (size > mostBytes) return await reader.cancel().then(() => `the unpacked file has ${tooLarge}`);
      parts.push(next.value);
    }
  } catch {
    return "the file begins like a gzip file, but it is damaged or incomplete. Unpack it yourself, and choose the result";
  }
  const whole = new Uint8Array(size);
  parts.reduce((at, part) => {
    whole.set(part, at);
    return at + part.length;
  }, 0);
  return whole;
}

type Size = { readonly width: number; readonly height: number };

/** The size in the header of a WebP, PNG or GIF file; null for anything else. */
export function pictureSize(content: Uint8Array): Size | null {
  const head = Buffer.from(content.subarray(0, 30));
  if (head.length < 30) return null;
  const has = (mark: string, at: number) => head.toString("latin1").startsWith(mark, at);
  if (has("GIF8", 0)) return { width: head.readUInt16LE(6), height: head.readUInt16LE(8) };
  if (has("PNG", 1)) return { width: head.readUInt32BE(16), height: head.readUInt32BE(20) };
  // WebP has three headers: extended, lossy and lossless. The last two have 14 bits for each side.
  if (has("WEBPVP8X", 8)) return { width: head.readUIntLE(24, 3) + 1, height: head.readUIntLE(27, 3) + 1 };
  if (has("WEBPVP8 ", 8))
    return { width: head.readUInt16LE(26) & 0x3fff, height: head.readUInt16LE(28) & 0x3fff };
  if (!has("WEBPVP8L", 8)) return null;
  const bits = head.readUInt32LE(21);
  return { width: (bits & 0x3fff) + 1, height: ((bits >> 14) & 0x3fff) + 1 };
}

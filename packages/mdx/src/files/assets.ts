import { createHash } from "node:crypto";

/** A file of a theme or of components, which the site serves. Its name changes with its content, so no cache keeps an old one. */
export type Asset = { readonly name: string; readonly content: Uint8Array };

export function assetOf(content: Uint8Array | string, ending: string): Asset {
  const hash = createHash("sha256").update(content).digest("hex").slice(0, 16);
  return { name: `${hash}.${ending}`, content: typeof content === "string" ? Buffer.from(content) : content };
}

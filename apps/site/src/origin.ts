import { address } from "./address.ts";

/**
 * The origin of the published site, such as `https://example.org`; null if it is unknown. The sitemap, the oEmbed files and the links to
 * preview cards need complete addresses, so a site without an origin has none of them.
 */
export const origin = (): string | null => process.env["LIGHTCONE_ORIGIN"] || null;

/** The Open Graph pictures of a page, given the name of its card. */
export const previewImages = (card: string, alt: string) =>
  origin() === null ? [] : [{ url: origin() + address(`/cards/${card}.png`), width: 1200, height: 630, alt }];

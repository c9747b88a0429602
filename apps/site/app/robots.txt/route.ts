import { address } from "../../src/address.ts";
import { origin } from "../../src/origin.ts";

export const dynamic = "force-dynamic";

export function GET(): Response {
  const sitemap = origin() === null ? "" : `Sitemap: ${origin()}${address("/sitemap.xml")}\n`;
  return new Response(`User-agent: *\nAllow: /\n${sitemap}`, { headers: { "Content-Type": "text/plain" } });
}

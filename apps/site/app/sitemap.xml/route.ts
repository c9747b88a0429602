import { address } from "../../src/address.ts";
import { course } from "../../src/content.ts";
import { docsAddresses } from "../../src/docs/pages.ts";
import { origin } from "../../src/origin.ts";
import { pagesOf } from "../../src/pages.ts";

export const dynamic = "force-dynamic";

/** The addresses of all pages. */
export async function GET(): Promise<Response> {
  const pages = [...pagesOf(await course()), ...(await docsAddresses()).pages];
  const urls = pages.map((path) => `  <url><loc>${origin()}${address(path)}</loc></url>`);
  const xml = `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${urls.join("\n")}
</urlset>
`;
  return new Response(xml, { headers: { "Content-Type": "application/xml" } });
}

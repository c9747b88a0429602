import { embedPath } from "@lightcone/components/embed/linking";
import { address } from "../../../../../src/address.ts";
import { course } from "../../../../../src/content.ts";
import { oEmbedOf } from "../../../../../src/embed/oembed.ts";
import { findEmbed, movedEmbeds } from "../../../../../src/embed/pages.ts";

export const dynamic = "force-dynamic";

type Props = { params: Promise<{ slug: string; id: string; file: string }> };

/** The oEmbed file of an embed, or the document at an address that an embed had earlier. */
export async function GET(_request: Request, { params }: Props): Promise<Response> {
  const [all, { slug, id, file }] = await Promise.all([course(), params]);
  const embed = file === "oembed.json" ? findEmbed(all, slug, id) : undefined;
  if (embed !== undefined) return Response.json(await oEmbedOf(embed, all.title));
  const moved = file === "index.html" ? movedEmbeds(all).get(embedPath(slug, id)) : undefined;
  if (moved === undefined) return new Response("No such file", { status: 404 });
  const headers = { "Content-Type": "text/html; charset=utf-8" };
  return new Response(forwardTo(address(moved.path)), { headers });
}

const forwardTo = (to: string) => `<!doctype html><html lang="en"><head><meta charset="utf-8"/>
<meta http-equiv="Content-Security-Policy" content="default-src 'none'"/><meta name="robots" content="noindex"/>
<meta http-equiv="refresh" content="0; url=${to}"/><title>This embed has moved</title></head>
<body><a href="${to}">This embed has moved.</a></body></html>`;

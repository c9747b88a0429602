import { embedPath } from "@lightcone/components/embed/linking";
import { address } from "../../../../../src/address.ts";
import { course } from "../../../../../src/content.ts";
import { oEmbedAddress, oEmbedOf } from "../../../../../src/embed/oembed.ts";
import { type Embed, findEmbed, movedEmbeds } from "../../../../../src/embed/pages.ts";
import { origin } from "../../../../../src/origin.ts";

export const dynamic = "force-dynamic";

type Props = { params: Promise<{ slug: string; id: string; file: string }> };

/** The oEmbed file at a current or an earlier address of an embed, or the document at an earlier one. */
export async function GET(_request: Request, { params }: Props): Promise<Response> {
  const [all, { slug, id, file }] = await Promise.all([course(), params]);
  const current = findEmbed(all, slug, id);
  const embed = current ?? movedEmbeds(all).get(embedPath(slug, id));
  if (embed !== undefined && file === "oembed.json") return Response.json(await oEmbedOf(embed, all.title));
  if (embed === undefined || current !== undefined || file !== "index.html")
    return new Response("No such file", { status: 404 });
  return new Response(forwardTo(embed), { headers: { "Content-Type": "text/html; charset=utf-8" } });
}

function forwardTo(embed: Embed): string {
  const to = address(embed.path);
  // Sites that look for the oEmbed file do not follow a refresh.
  const link =
    origin() === null
      ? ""
      : `<link rel="alternate" type="application/json+oembed" href="${oEmbedAddress(embed)}"/>`;
  return `<!doctype html><html lang="en"><head><meta charset="utf-8"/>
<meta http-equiv="Content-Security-Policy" content="default-src 'none'"/><meta name="robots" content="noindex"/>
<meta http-equiv="refresh" content="0; url=${to}"/>${link}<title>This embed has moved</title></head>
<body><a href="${to}">This embed has moved.</a></body></html>`;
}

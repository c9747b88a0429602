import { assetsOf } from "../../../src/assets.ts";
import { course } from "../../../src/content.ts";
import { mediaType } from "../../../src/media-type.ts";

export const dynamic = "force-dynamic";

type Props = { params: Promise<{ name: string }> };

/** A file of the course's theme or components. */
export async function GET(_request: Request, { params }: Props): Promise<Response> {
  const { name } = await params;
  const asset = assetsOf(await course()).find((each) => each.name === name);
  if (asset === undefined) return new Response("No such file", { status: 404 });
  return new Response(Buffer.from(asset.content), { headers: { "Content-Type": mediaType(name) } });
}

import { assetsOf } from "../../../src/assets.ts";
import { course } from "../../../src/content.ts";
import { docsAssets } from "../../../src/docs/pages.ts";
import { mediaType } from "../../../src/media-type.ts";
import { drillAssets } from "../../../src/drill-data.ts";
import { choicesAssets } from "../../../src/recorded-choices.ts";
import { repairAssets } from "../../../src/repair-help.ts";
import { reviewAssets } from "../../../src/review/review-data.ts";

export const dynamic = "force-dynamic";

type Props = { params: Promise<{ name: string }> };

/** A file of the course's theme or components, a picture of a guide, or the recorded choices or the questions of a lesson. */
export async function GET(_request: Request, { params }: Props): Promise<Response> {
  const { name } = await params;
  const read = await course();
  const assets = name.endsWith(".json")
    ? [...(await choicesAssets(read)), ...(await drillAssets(read)), ...repairAssets(read)]
    : assetsOf(read);
  const isWanted = (each: { readonly name: string }) => each.name === name;
  const asset =
    assets.find(isWanted) ??
    [...reviewAssets(read).values()].find(isWanted) ??
    (await docsAssets()).find(isWanted);
  if (asset === undefined) return new Response("No such file", { status: 404 });
  return new Response(Buffer.from(asset.content), { headers: { "Content-Type": mediaType(name) } });
}

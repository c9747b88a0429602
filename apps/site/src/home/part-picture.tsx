import type { PartPicture as Picture } from "@lightcone/mdx/load";
import { assetAddress } from "../assets.ts";
import { drawings } from "./drawings.tsx";

/** The picture of a part. It needs no text, because the title and the summary of the part are next to it. */
export function PartPicture({ picture }: { readonly picture: Picture | undefined }) {
  if (picture === undefined) return null;
  if (typeof picture !== "string")
    return <img className="part-picture" src={assetAddress(picture)} alt="" loading="lazy" />;
  // The class `lc-diagram` defines the colors of the nodes.
  return (
    <svg className="part-picture lc-diagram" viewBox="0 0 240 120" aria-hidden="true">
      {drawings[picture]}
    </svg>
  );
}

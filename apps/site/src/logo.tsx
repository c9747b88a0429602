import type { Theme } from "@lightcone/lessons/load";
import { assetAddress } from "./assets.ts";
import { Mark } from "./mark.tsx";

/** The logo in the header. It needs no text, because the title of the course follows it. */
export function Logo({ logo, darkLogo }: Pick<Theme, "logo" | "darkLogo">) {
  if (logo === null) return <Mark />;
  return (
    <>
      <img className="logo" src={assetAddress(logo)} alt="" />
      {darkLogo && <img className="logo" src={assetAddress(darkLogo)} alt="" />}
    </>
  );
}

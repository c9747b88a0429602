import type { Theme } from "@lightcone/mdx/load";
import { assetAddress } from "./assets.ts";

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

/** The logo: the light cone of an event, with its possible causes on the left and its possible effects on the right. */
function Mark() {
  return (
    <svg className="mark" width="24" height="24" viewBox="0 0 32 32" aria-hidden="true">
      <path d="M2 4 16 16 2 28Z" fill="currentColor" opacity="0.38" />
      <path d="M30 4 16 16l14 12Z" fill="currentColor" />
      <circle cx="16" cy="16" r="3.5" fill="currentColor" stroke="var(--paper)" strokeWidth="1.5" />
    </svg>
  );
}

import type { Theme } from "@lightcone/mdx/load";
import { ImageResponse } from "next/og";
import { mediaType } from "./media-type.ts";
import { memory } from "./memory.ts";

const trials = memory<Promise<boolean>>();

/** The logo on the cards. Their renderer reads fewer pictures than browsers do; if it cannot read this one, cards have only the title. */
export async function cardLogo({ logo, colors: { light } }: Theme) {
  if (logo === null)
    return (
      <svg width="64" height="64" viewBox="0 0 32 32">
        <path d="M2 4 16 16 2 28Z" fill={light.accent} opacity="0.38" />
        <path d="M30 4 16 16l14 12Z" fill={light.accent} />
        <circle cx="16" cy="16" r="3.5" fill={light.accent} stroke={light.paper} strokeWidth="1.5" />
      </svg>
    );
  const data = `data:${mediaType(logo.name)};base64,${Buffer.from(logo.content).toString("base64")}`;
  const picture = <img src={data} height={64} alt="" />;
  const isDrawn = await trials("logo", logo.name, () =>
    new ImageResponse(picture, { width: 64, height: 64 }).arrayBuffer().then(
      () => true,
      () => false,
    ),
  );
  return isDrawn ? picture : null;
}

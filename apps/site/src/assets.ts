import type { Asset, WholeCourse } from "@lightcone/mdx/load";
import { address } from "./address.ts";

export const assetPath = ({ name }: Asset) => `/assets/${name}` as const;
export const assetAddress = (asset: Asset): string => address(assetPath(asset));

/** The files of a course's theme and components. A file with several uses occurs several times. */
export const assetsOf = ({ theme, bundles }: Pick<WholeCourse, "theme" | "bundles">): readonly Asset[] =>
  [
    ...[theme.logo, theme.darkLogo, theme.icon, ...theme.fonts.map(({ file }) => file)],
    ...[...theme.partPictures.values()].filter((picture) => typeof picture !== "string"),
    ...[...bundles.values()].flatMap(({ script, style, fonts }) => [script, style, ...fonts]),
  ].filter((asset) => asset !== null);

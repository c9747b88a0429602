import type { Asset } from "@lightcone/lessons/load";
import { assetPath } from "../assets.ts";
import { choicesAsset } from "../recorded-choices.ts";
import { movedGuidePages } from "./moved.ts";
import { docs, docsPath } from "./sources.ts";

type Addresses = {
  readonly pages: readonly `/${string}`[];
  /** The pages that only lead to another one. They are not in the sitemap. */
  readonly moved: readonly `/${string}`[];
  readonly files: readonly string[];
};

/** The addresses of the reference's pages and of its other files. */
export async function docsAddresses(): Promise<Addresses> {
  const { guides, entryPoints } = await docs();
  return {
    pages: ["/docs/", ...[...guides, ...entryPoints].map(({ slug }) => docsPath(slug))],
    moved: movedGuidePages(guides),
    files: ["/docs/names.json", ...new Set((await docsAssets()).map(assetPath))],
  };
}

/** The pictures and the recorded choices of the guides that the site has. */
export async function docsAssets(): Promise<readonly Asset[]> {
  const { guides } = await docs();
  const choices = await Promise.all(guides.map(({ lesson }) => choicesAsset(lesson)));
  return [...guides.flatMap(({ pictures }) => pictures), ...choices.filter((asset) => asset !== null)];
}

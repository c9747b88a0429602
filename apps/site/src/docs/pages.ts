import type { Asset } from "@lightcone/mdx/load";
import { createHash } from "node:crypto";
import { assetPath } from "../assets.ts";
import { movedGuidePages } from "./moved.ts";
import { docsFiles, docsPath } from "./sources.ts";

type Addresses = {
  readonly pages: readonly `/${string}`[];
  /** The pages that only lead to another one. They are not in the sitemap. */
  readonly moved: readonly `/${string}`[];
  readonly files: readonly string[];
  /** For each file that is slow to render, a hash of its sources. */
  readonly sourceHashes: Readonly<Record<string, string>>;
};

const indexes = ["/docs/names.json", "/docs/search.json"];

/** The addresses of the manual's pages and files. A server waits for them before it starts, so no guide is parsed here. */
export async function docsAddresses(): Promise<Addresses> {
  const { manual, slugs, entryPoints } = await docsFiles();
  const sources = JSON.stringify([entryPoints, slugs, await Promise.all(slugs.map(manual.text))]);
  const hash = createHash("sha256").update(sources).digest("hex");
  return {
    pages: ["/docs/", ...[...slugs, ...entryPoints.map(({ slug }) => slug)].map(docsPath)],
    moved: movedGuidePages(slugs),
    files: [...indexes, ...(await manual.pictures(slugs)).map(assetPath)],
    sourceHashes: Object.fromEntries(indexes.map((file) => [file, hash])),
  };
}

/** The pictures of the guides that the site has. */
export async function docsAssets(): Promise<readonly Asset[]> {
  const { manual, slugs } = await docsFiles();
  return manual.pictures(slugs);
}

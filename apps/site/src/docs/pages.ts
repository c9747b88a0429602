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
    files: ["/docs/names.json"],
  };
}

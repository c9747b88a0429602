import { docs, docsPath } from "./sources.ts";

/** The addresses of the reference's pages and of its other files. */
export async function docsAddresses(): Promise<{ pages: readonly `/${string}`[]; files: readonly string[] }> {
  const { guides, entryPoints } = await docs();
  return {
    pages: ["/docs/", ...[...guides, ...entryPoints].map(({ slug }) => docsPath(slug))],
    files: ["/docs/names.json"],
  };
}

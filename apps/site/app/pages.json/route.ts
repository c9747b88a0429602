import { assetPath, assetsOf } from "../../src/assets.ts";
import { course } from "../../src/content.ts";
import { movedPages } from "../../src/moved.tsx";
import { pagesOf } from "../../src/pages.ts";
import { picturesOf } from "../../src/pictures.ts";

export const dynamic = "force-dynamic";

/** For `scripts/renderer.mjs`: the addresses of all pages and files of the site, or the problems of the course. */
export async function GET(): Promise<Response> {
  try {
    const read = await course();
    const cards = read.parts.flatMap(({ lessons }) => lessons.map(({ slug }) => `/cards/${slug}.png`));
    const files = [
      "/sitemap.xml",
      "/robots.txt",
      "/licenses.txt",
      "/icon.svg",
      "/search.json",
      "/cards/course.png",
      ...cards,
      ...picturesOf(read),
      ...new Set(assetsOf(read).map(assetPath)),
    ];
    return Response.json({ pages: [...pagesOf(read), ...movedPages(read)], files });
  } catch (error) {
    return Response.json({ problem: error instanceof Error ? error.message : String(error) });
  }
}

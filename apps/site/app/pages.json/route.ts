import { assetPath, assetsOf } from "../../src/assets.ts";
import { course, hasWork } from "../../src/content.ts";
import { docsAddresses } from "../../src/docs/pages.ts";
import { embedAddresses } from "../../src/embed/pages.ts";
import { movedPages } from "../../src/moved.tsx";
import { origin } from "../../src/origin.ts";
import { lessonPath, pagesOf } from "../../src/pages.ts";
import { publishedFiles } from "../../src/published-files.ts";
import { drillAssets } from "../../src/drill-data.ts";
import { choicesAssets } from "../../src/recorded-choices.ts";
import { repairAssets } from "../../src/repair-help.ts";
import { reviewAssets } from "../../src/review/review-data.ts";

export const dynamic = "force-dynamic";

const needsOrigin = /^\/(?:sitemap\.xml|embed\/.+\/oembed\.json)$/;

/** For the site builder: the addresses of all pages and files of the site, or the problems of the course. */
export async function GET(): Promise<Response> {
  try {
    const read = await course();
    const cards = read.parts.flatMap(({ lessons }) => lessons.map(({ slug }) => `/cards/${slug}.png`));
    const docs = await docsAddresses();
    const embeds = embedAddresses(read);
    const notebooks = read.parts.flatMap(({ lessons }) =>
      lessons.filter(hasWork).map(({ slug }) => `${lessonPath(slug)}notebook.json`),
    );
    const files = [
      "/sitemap.xml",
      "/robots.txt",
      "/licenses.txt",
      "/icon.svg",
      "/search.json",
      "/tasks.json",
      ...(origin() !== null || read.builtIn ? ["/cards/course.png", ...cards] : []),
      ...notebooks,
      ...(await publishedFiles(read)).keys(),
      ...docs.files,
      ...embeds.files,
      ...new Set(
        [
          ...assetsOf(read),
          ...reviewAssets(read).values(),
          ...(await choicesAssets(read)),
          ...(await drillAssets(read)),
          ...repairAssets(read),
        ].map(assetPath),
      ),
    ];
    const pages = [...pagesOf(read), ...movedPages(read), ...docs.pages, ...docs.moved, ...embeds.pages];
    return Response.json({
      pages,
      files: files.filter((file) => origin() !== null || !needsOrigin.test(file)),
      sourceHashes: docs.sourceHashes,
    });
  } catch (error) {
    return Response.json({ problem: error instanceof Error ? error.message : String(error) });
  }
}

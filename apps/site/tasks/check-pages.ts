/** Checks that the pages of the course can be rendered, that the links of the manual work, and that the reference lacks no example. */
import { partsOf, startRenderer } from "@lightcone/site-builder";
import { deadLinks } from "../src/docs/dead-links.ts";
import "./check-examples.ts";

/** These pages and files are numerous, and repeat what the page of a lesson or the glossary shows. */
const repeating = [
  /^\/embed\/[^/]+\/[^/]+\/$/,
  /^\/embed\/.+\/index\.html$/,
  /^\/cards\//,
  /^\/glossary\/./,
  /^\/lessons\/.+\/notebook\.json$/,
];

/**
 * A quick test renders only every eighth page of these kinds. `lightcone check` reads every lesson and runs its cells, and the
 * same code generates the reference page of every protocol.
 */
const sampled = [/^\/lessons\/[^/]+\/$/, /^\/docs\/protocols\/./];
const step = process.env["LIGHTCONE_DEEP"] ? 1 : 8;

const renderer = await startRenderer({ stays: true, origin: "https://example.org" });
try {
  const { pages, files } = await partsOf(renderer);
  const all = [...pages, ...files];
  // The first and the last address of each repeating kind are enough. An export renders all of them.
  const repeated = repeating.flatMap((kind) => all.filter((address) => kind.test(address)).slice(1, -1));
  const outsideSample = sampled.flatMap((kind) =>
    pages.filter((address) => kind.test(address)).filter((_, place) => place % step !== 0),
  );
  const skipped = new Set([...repeated, ...outsideSample]);
  const rendered = new Map<string, string>();
  async function contentAt(address: string): Promise<string | null> {
    if (all.includes(address) && !rendered.has(address))
      rendered.set(address, String((await renderer.render(address)).body));
    return rendered.get(address) ?? null;
  }
  for (const file of files) if (!skipped.has(file)) await contentAt(file);
  for (const page of pages.filter((address) => !skipped.has(address)))
    for (const link of await deadLinks(page, contentAt)) {
      console.error(`${page} links to ${link}, which the site does not have.`);
      process.exitCode = 1;
    }
  console.log(`Rendered ${rendered.size} pages and files.`);
} finally {
  await renderer.close();
}

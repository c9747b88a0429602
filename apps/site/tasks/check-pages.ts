/** Checks that the pages of the course can be rendered, and that the reference lacks no example. */
import { partsOf, startRenderer } from "@lightcone/site-builder";
import "./check-examples.ts";

/** These pages and files are numerous, and repeat what the page of a lesson or the glossary shows. */
const repeating = [
  /^\/embed\/[^/]+\/[^/]+\/$/,
  /^\/embed\/.+\/oembed\.json$/,
  /^\/embed\/.+\/index\.html$/,
  /^\/cards\//,
  /^\/glossary\/./,
  /^\/lessons\/.+\/notebook\.json$/,
];

/** `lightcone check` reads every lesson and runs its cells, so a quick test renders only every eighth one. */
const lessonStep = process.env["LIGHTCONE_DEEP"] ? 1 : 8;

const renderer = await startRenderer({ stays: true, origin: "https://example.org" });
try {
  const { pages, files } = await partsOf(renderer);
  const all = [...pages, ...files];
  // The first and the last address of each repeating kind are enough. An export renders all of them.
  const repeated = repeating.flatMap((kind) => all.filter((address) => kind.test(address)).slice(1, -1));
  const lessons = pages.filter((address) => /^\/lessons\/[^/]+\/$/.test(address));
  const skipped = new Set([...repeated, ...lessons.filter((_, place) => place % lessonStep !== 0)]);
  for (const address of all) if (!skipped.has(address)) await renderer.render(address);
  console.log(`Rendered ${all.length - skipped.size} pages and files.`);
} finally {
  await renderer.close();
}

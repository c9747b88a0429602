// @ts-check
/**
 * Checks that the pages of the course can be rendered, and that the reference lacks no example. A page that was rendered before is
 * skipped until one of its inputs changes, so an edited lesson costs one page and not an export.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { checkExamples } from "./check-examples.mjs";
import { compiled, site } from "../src/folders.mjs";
import { partsOf, startRenderer } from "../src/render/renderer.mjs";
import { cache, hashOfFolder } from "../src/stored-results.mjs";

const content = join(site, "../../content");
const reference = join(compiled.files, "generated/reference.json");
const memory = join(cache, "pages.json");

/** A hash of the compiled site and of the names of its modules for cells. */
function hashOfSite() {
  return createHash("sha256")
    .update(readFileSync(join(compiled.server, ".next/BUILD_ID"))) // each compilation has a new one
    .update(readdirSync(compiled.files, { recursive: true }).sort().join("\0"))
    .digest("base64url");
}

/** A hash of the inputs of all pages: the shared files of the course, and the compiled site. */
function hashOfShared() {
  const hash = createHash("sha256").update(hashOfSite());
  for (const name of readdirSync(content).sort())
    if (name.endsWith(".json")) hash.update(`${name}\0`).update(readFileSync(join(content, name)));
  return hash.digest("base64url");
}

/** @returns {Record<string, string>} The key of each page when it was last rendered. */
function recall() {
  try {
    return JSON.parse(readFileSync(memory, "utf8"));
  } catch {
    return {}; // missing or incomplete
  }
}

/**
 * @param {readonly string[]} pages
 * @returns {Map<string, string>} A key for each page. A lesson, its card and its embeds depend on the lesson's folder. The definition of a
 *   term can be rendered or not regardless of the lessons, and so can the docs. All other pages depend on the whole course.
 */
function keysOf(pages) {
  const shared = hashOfShared();
  const all = hashOfFolder(content);
  const guides = hashOfFolder(compiled.guides);
  /** @type {{ parts: { lessons: { slug: string, path: string }[] }[] }} */
  const { parts } = JSON.parse(readFileSync(join(content, "course.json"), "utf8"));
  const folders = new Map(
    parts.flatMap(({ lessons }) => lessons.map(({ slug, path }) => [slug, dirname(path)])),
  );
  return new Map(
    pages.map((page) => {
      const folder = folders.get(/^\/(?:lessons|cards|embed)\/([^/.]+)/.exec(page)?.[1] ?? "");
      if (folder !== undefined) return [page, `${shared} ${hashOfFolder(join(content, folder))}`];
      if (page.startsWith("/docs/")) return [page, `${shared} ${docsInputs(page, guides)}`];
      return [page, /^\/glossary\/./.test(page) ? shared : `${shared} ${all}`];
    }),
  );
}

/**
 * A guide depends on its own file, an entry point on the doc comments, and the lists on all of them.
 * @param {string} page
 * @param {string} guides A hash of all guides.
 */
function docsInputs(page, guides) {
  const guide = join(compiled.guides, `${page.slice("/docs/".length, -1)}.md`);
  const isGuide = existsSync(guide);
  const text = readFileSync(isGuide ? guide : reference);
  const isList = page === "/docs/" || page.endsWith(".json");
  return createHash("sha256")
    .update(text)
    .update(isList ? guides : "")
    .digest("base64url");
}

/** These pages and files are numerous, and repeat what the page of a lesson or the glossary shows. */
const repeating = [
  /^\/embed\/[^/]+\/[^/]+\/$/,
  /^\/embed\/.+\/oembed\.json$/,
  /^\/embed\/.+\/index\.html$/,
  /^\/cards\//,
  /^\/glossary\/./,
  /^\/lessons\/.+\/notebook\.json$/,
];

/**
 * Keeps only the first and the last address of each repeating kind. An export renders all of them.
 * @param {readonly string[]} addresses
 */
function withFewRepeats(addresses) {
  const between = repeating.flatMap((kind) => addresses.filter((address) => kind.test(address)).slice(1, -1));
  return addresses.filter((address) => !between.includes(address));
}

async function checkPages() {
  const renderer = await startRenderer({ stays: true, parsedBy: hashOfSite() });
  try {
    const { pages, files } = await partsOf(renderer);
    const keys = keysOf(withFewRepeats([...pages, ...files]));
    const before = recall();
    const changed = [...keys].filter(([page, key]) => before[page] !== key);
    console.log(`${changed.length} of ${keys.size} pages have to be rendered.`);
    for (const [page] of changed) await renderer.render(page);
    mkdirSync(dirname(memory), { recursive: true });
    writeFileSync(memory, JSON.stringify(Object.fromEntries(keys)));
  } finally {
    await renderer.close();
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  checkExamples();
  await checkPages();
}

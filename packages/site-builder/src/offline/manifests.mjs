// @ts-check
/** Makes an export work offline: each page gets a manifest of its files, and the script that reports its visit. */
import { mkdir, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { underBasePath } from "../html/base-path.mjs";
import { readChunks } from "./chunks.mjs";
import { offlinePage } from "./offline-page.mjs";
import { hashOf, versionFiles, withCopies } from "./versioned-files.mjs";
import { withVisitScript, workerFile } from "./visit-script.mjs";

/**
 * @typedef {import("../service-worker/manifest.ts").Manifest} Manifest
 * @typedef {import("./versioned-files.mjs").Generated} Generated
 * @typedef {object} Page
 * @property {string} html The page as the compiled site has rendered it.
 * @property {string} path Its address without the base path.
 * @property {number} place Its position among the pages of the course.
 * @property {ReadonlyMap<string, Buffer>} files The files of the course that are not pages, by their addresses without the base path.
 */

const folder = "_next/static/offline";

/** The search loads these files. Editors and error messages also load the second one. */
const searched = ["/search.json", "/docs/names.json"];

/**
 * Prepares an export that has its scripts and generated files. The result writes the manifest of a page, and returns the page
 * with its script.
 * @param {string} out
 * @param {string} basePath
 * @returns {Promise<(page: Page) => Promise<string>>}
 */
export async function prepareOffline(out, basePath) {
  await withCopies(rename, join(out, "generated", workerFile), join(out, workerFile));
  const [generated, chunks] = await Promise.all([versionFiles(join(out, "generated")), readChunks(out)]);
  const version = hashOf([...chunks.names, generated.index, generated.sandbox].join());
  await mkdir(join(out, folder), { recursive: true });
  /** @param {string} text @param {string} ending */
  const save = async (text, ending) => {
    const path = `${folder}/${hashOf(text)}.${ending}`;
    await writeFile(join(out, path), text);
    return path;
  };

  return async (page) => {
    const { html, path, place, files } = page;
    const { others, editor } = chunks.of(html);
    const hasFormulas = html.includes('class="katex');
    const unusedFonts = hasFormulas ? [] : others.filter((file) => file.includes("/KaTeX_"));
    const cells = cellFiles(html, generated);
    const template = await save(offlinePage(underBasePath(html, basePath)), "txt");
    const movedTo = /<meta http-equiv="refresh" content="0; url=([^"#]*)/.exec(html)?.[1];
    const title = /<h1\b[^>]*>(.*?)<\/h1>/s.exec(html)?.[1]?.replace(/<[^>]*>/g, "");
    const isLesson = path.startsWith("/lessons/") && movedTo === undefined;
    /** @type {Manifest} */
    const manifest = {
      version,
      lesson: isLesson && title !== undefined ? { title, place } : null,
      movedTo: movedTo?.slice(basePath.length + 1) ?? null,
      offlinePage: template,
      needed: [
        template,
        ...others.filter((file) => !unusedFonts.includes(file)),
        ...cells.needed,
        ...courseFiles(page),
      ],
      extras: [
        ...cells.extras,
        ...searched.filter((file) => files.has(file)).map((file) => listed(file, files)),
      ],
      editor,
      onUse: [...cells.onUse, ...unusedFonts],
    };
    return withVisitScript(html, await save(JSON.stringify(manifest), "json"), basePath);
  };
}

/** The sandbox and the modules for the cells of a page. @param {string} html @param {Generated} generated */
function cellFiles(html, { sandbox, index, exports, doors }) {
  if (!html.includes(sandbox)) return { needed: [], extras: [], onUse: [] };
  const all = Object.keys(doors);
  // The page loads a module if a cell contains its name, with or without the "@".
  const mentioned = all.filter((name) => html.includes(name.replace(/^@/, "")));
  /** @param {"imports" | "needs"} link */
  const following = (link) => {
    const found = new Set(mentioned);
    for (const name of found) doors[name]?.[link]?.forEach((next) => found.add(next));
    return [...found];
  };
  /** @param {string[]} names @param {"code" | "sources"} part */
  const partOf = (names, part) => names.flatMap((name) => doors[name]?.[part] ?? []);
  /** @type {Set<string>} */
  const taken = new Set();
  /** @param {string[]} paths */
  const take = (paths) =>
    paths.filter((path) => !taken.has(path) && taken.add(path)).map((path) => `generated/${path}`);
  return {
    needed: take([sandbox, index, ...partOf(following("imports"), "code")]),
    extras: take([exports, ...partOf(following("needs"), "sources"), ...partOf(all, "code")]),
    onUse: take(partOf(all, "sources")),
  };
}

/** The pictures of a page, the icon, and the files of the theme and of components. @param {Page} page */
function courseFiles({ html, path, files }) {
  const shown = [...files.keys()].filter(
    (file) =>
      (path.startsWith("/lessons/") && file.startsWith(path)) ||
      (/^\/(lessons\/|assets\/|icon\.svg)/.test(file) && html.includes(file)),
  );
  const styles = shown.flatMap((file) => (file.endsWith(".css") ? [String(files.get(file))] : [])).join();
  const fonts = [...files.keys()].filter(
    (file) => file.startsWith("/assets/") && styles.includes(file.slice("/assets/".length)),
  );
  return [...new Set([...shown, ...fonts])].map((file) => listed(file, files));
}

/** The path of a file in a manifest. Only assets have a hash in their names. @param {string} file @param {Page["files"]} files */
const listed = (file, files) =>
  file.slice(1) + (file.startsWith("/assets/") ? "" : `?${hashOf(files.get(file) ?? "")}`);

/** Makes an export work offline: each page gets a manifest of its files, and the script that reports its visit. */
import { mkdir, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { elementFor } from "@lightcone/mdx/media-element";
import { underBasePath } from "../html/base-path.ts";
import { readChunks } from "./chunks.ts";
import { offlinePage } from "./offline-page.ts";
import { hashOf } from "../cell-modules/module-index.ts";
import { versionFiles, type Generated } from "./versioned-files.ts";
import { withVisitScript, workerFile } from "./visit-script.ts";
import type { Manifest } from "../service-worker/manifest.ts";

export type Page = {
  /** The page as the compiled site has rendered it. */
  readonly html: string;
  /** Its address without the base path. */
  readonly path: string;
  /** Its position among the pages of the course. */
  readonly position: number;
  /** Renders the files of the course that are not pages, by their addresses without the base path. */
  readonly files: ReadonlyMap<string, () => Promise<Buffer>>;
  /** For each file that is slow to render, a hash of its sources. The page does not wait for such a file. */
  readonly sourceHashes?: Readonly<Record<string, string>>;
};

const folder = "_next/static/offline";

/** The search loads these files. Editors and error messages also load the second one. */
const searched = ["/search.json", "/docs/names.json", "/docs/search.json"];

/** A page may load these modules although no cell names them: for hints and attacks, for shrinking, and for imports from `lightcone`. */
const unnamedModules = ["lightcone/diagrams/opponent", "lightcone/checkers", "lightcone/checkers/judge"];

/**
 * Prepares an export that has its scripts and generated files. The result writes the manifest of a page, and returns the page
 * with its script.
 */
export async function prepareOffline(
  out: string,
  basePath: string,
): Promise<(page: Page) => Promise<string>> {
  await rename(join(out, "generated", workerFile), join(out, workerFile));
  const [generated, chunks] = await Promise.all([versionFiles(join(out, "generated")), readChunks(out)]);
  const version = hashOf([...chunks.names, generated.index, generated.sandbox].join());
  await mkdir(join(out, folder), { recursive: true });
  const written = new Map<string, Promise<void>>();
  const save = async (text: string, ending: string) => {
    const path = `${folder}/${hashOf(text)}.${ending}`;
    // Pages share these files, and a server may be sending one already.
    if (!written.has(path)) written.set(path, writeFile(join(out, path), text));
    await written.get(path);
    return path;
  };

  return async (page) => {
    const { html, path, position, files } = page;
    const { others, editor, typesetter } = chunks.of(html);
    const hasComputedFormulas = html.includes('class="lc-formula"');
    const hasFormulas = hasComputedFormulas || html.includes('class="katex');
    const typesets = hasComputedFormulas || /^(?:\/embed)?\/notebook\/$/.test(path);
    const unused = others.filter((file) =>
      file.includes("/KaTeX_") ? !hasFormulas : typesetter.includes(file) && !typesets,
    );
    const cells = cellFiles(html, generated);
    const template = await save(offlinePage(underBasePath(html, basePath)), "txt");
    const movedTo = /<meta http-equiv="refresh" content="0; url=([^"#]*)/.exec(html)?.[1];
    const title = /<h1\b[^>]*>(.*?)<\/h1>/s.exec(html)?.[1]?.replace(/<[^>]*>/g, "");
    const isLesson = /^\/(lessons|labs)\//.test(path) && movedTo === undefined;
    const manifest: Manifest = {
      version,
      lesson: isLesson && title !== undefined ? { title, place: position } : null,
      movedTo: movedTo?.slice(basePath.length + 1) ?? null,
      offlinePage: template,
      needed: [
        template,
        ...others.filter((file) => !unused.includes(file)),
        ...cells.needed,
        ...(await listed(await courseFiles(page), page, version)),
      ],
      extras: [
        ...cells.extras,
        ...(await listed(
          searched.filter((file) => files.has(file)),
          page,
          version,
        )),
      ],
      editor,
      onUse: [...cells.onUse, ...unused],
    };
    return withVisitScript(html, await save(JSON.stringify(manifest), "json"), basePath);
  };
}

/** The sandbox and the modules for the cells of a page. */
function cellFiles(html: string, { sandbox, index, exports, entryPoints: modules }: Generated) {
  if (!html.includes(sandbox)) return { needed: [], extras: [], onUse: [] };
  const all = Object.keys(modules);
  // The page loads a module if a cell contains its name.
  const mentioned = all.filter((name) => unnamedModules.includes(name) || html.includes(name));
  const following = (link: "imports" | "needs") => {
    const found = new Set(mentioned);
    for (const name of found) modules[name]?.[link]?.forEach((next) => found.add(next));
    return [...found];
  };
  const partOf = (names: string[], part: "code" | "sources") =>
    names.flatMap((name) => modules[name]?.[part] ?? []);
  const taken = new Set<string>();
  const take = (paths: string[]) =>
    paths.filter((path) => !taken.has(path) && taken.add(path)).map((path) => `generated/${path}`);
  return {
    needed: take([sandbox, index, ...partOf(following("imports"), "code")]),
    extras: take([exports, ...partOf(following("needs"), "sources"), ...partOf(all, "code")]),
    onUse: take(partOf(all, "sources")),
  };
}

/** The pictures of a page, the icon, and the files of the theme and of components. Video and sound stay on the host. */
async function courseFiles({ html, path, files }: Page) {
  const pictures = html.match(/<img src="[^"]*"/g)?.join() ?? "";
  const players = html.match(/<(?:video|audio) src="[^"#?]*/g) ?? [];
  const isPlayed = (file: string) => elementFor(file) !== "img" || players.some((tag) => tag.endsWith(file));
  const shown = [...files.keys()].filter(
    (file) =>
      (path.startsWith("/lessons/") && file.startsWith(path)) ||
      (file.startsWith("/files/") && pictures.includes(`${file}"`)) ||
      (/^\/(lessons\/|assets\/|icon\.svg)/.test(file) && html.includes(file)),
  );
  const styles = (
    await Promise.all(shown.filter((file) => file.endsWith(".css")).map((file) => files.get(file)!()))
  ).join();
  const fonts = [...files.keys()].filter(
    (file) => file.startsWith("/assets/") && styles.includes(file.slice("/assets/".length)),
  );
  return [...new Set([...shown, ...fonts])].filter((file) => !isPlayed(file));
}

/** The paths of files in a manifest. Only assets have a hash in their names. */
const listed = (addresses: readonly string[], { files, sourceHashes = {} }: Page, version: string) =>
  Promise.all(
    addresses.map(async (file) => {
      if (file.startsWith("/assets/")) return file.slice(1);
      const sources = sourceHashes[file];
      return `${file.slice(1)}?${hashOf(sources === undefined ? await files.get(file)!() : version + sources)}`;
    }),
  );

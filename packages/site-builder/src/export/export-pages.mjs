// @ts-check
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { dirname, join, sep } from "node:path";
import { finishPage } from "../html/finish-page.mjs";
import { formatHeaders, headerRules } from "./headers.mjs";
import { partsOf } from "../render/renderer.mjs";

/** An address that does not exist. Its page becomes the 404 page, which hosts send for unknown addresses. */
const missing = { file: "404.html", rendered: "/no-such-page/" };

/**
 * Renders and saves all pages and files of a course's site. Each page's policy is in the page and in `_headers`.
 * @param {import("../render/renderer.mjs").Renderer} renderer
 * @param {string} out the export's folder
 * @param {string} basePath
 * @param {(page: import("../offline/manifests.mjs").Page) => Promise<string>} [forOffline] Changes each page that works offline.
 */
export async function exportPages(renderer, out, basePath, forOffline = async ({ html }) => html) {
  /** @param {string} path @param {string | Buffer} content */
  const save = async (path, content) => {
    const file = join(out, path);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, content);
  };
  const { pages, files } = await partsOf(renderer);
  /** @type {Map<string, Buffer>} */
  const contents = new Map();
  for await (const [file, content] of inTurn(renderer, files)) {
    contents.set(file, content);
    await save(decodeURI(file.slice(1)), content);
  }
  const closed = [];
  for await (const [path, body, place] of inTurn(renderer, [...pages, missing.rendered])) {
    const file = path === missing.rendered ? missing.file : `${path.slice(1)}index.html`;
    const text = String(body);
    const isStored = file !== missing.file && !path.startsWith("/embed/"); // an embed must not download the course
    const page = !isStored ? text : await forOffline({ html: text, path, place, files: contents });
    const { html, policy } = finishPage(page, basePath);
    await save(file, html);
    closed.push({ address: basePath + addressOf(file), policy });
  }
  await writeFile(join(out, ".nojekyll"), ""); // GitHub Pages would leave out folders that begin with an underscore
  await writeFile(join(out, "_headers"), formatHeaders(headerRules(closed, basePath)));
}

/**
 * Renders addresses in order. The renderer is another process, and works on the next one while the caller handles this one.
 * @param {import("../render/renderer.mjs").Renderer} renderer
 * @param {readonly string[]} paths
 * @returns {AsyncGenerator<[path: string, body: Buffer, place: number]>}
 */
async function* inTurn(renderer, paths) {
  /** @type {Promise<{ body: Buffer }> | undefined} */
  let next;
  for (const [place, path] of paths.entries()) {
    const { body } = await (next ?? renderer.render(path));
    const following = paths[place + 1];
    next = following === undefined ? undefined : renderer.render(following);
    next?.catch(() => {}); // the next turn reports it, unless the caller has failed before
    yield [path, body, place];
  }
}

/**
 * The pages of an export, in a fixed order. Documents below `generated/` are not pages, because the sandbox has its own policy.
 * @param {string} out
 */
export async function htmlFiles(out) {
  const files = await readdir(out, { recursive: true });
  return files
    .filter((file) => file.endsWith(".html") && !file.startsWith(`generated${sep}`))
    .sort()
    .map((file) => join(out, file));
}

/** `lessons/x/index.html` is served at `/lessons/x/`. @param {string} file */
export function addressOf(file) {
  return `/${file
    .split(sep)
    .join("/")
    .replace(/(^|\/)index\.html$/, "$1")}`;
}

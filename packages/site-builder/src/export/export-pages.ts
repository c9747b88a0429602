import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join, sep } from "node:path";
import { finishPage } from "../html/finish-page.ts";
import type { Page } from "../offline/manifests.ts";
import { oncePerKey } from "../once.ts";
import { partsOf, type Parts, type Renderer } from "../render/renderer.ts";
import { headerRules } from "./headers.ts";
import { inParallel } from "./in-parallel.ts";

/** An address that does not exist. Its page becomes the 404 page, which hosts send for unknown addresses. */
export const missing = { file: "404.html", path: "/no-such-page/" };

export type Render = (path: string) => Promise<Buffer>;

/**
 * Lists the pages and files of a course's site, and writes each of them to `out` when it is asked to. Rejects with all mistakes of the
 * course. `forOffline` changes each page that works offline, and `withCache` spares the renderer some addresses.
 */
export async function openPages(
  renderer: Renderer,
  out: string,
  basePath: string,
  forOffline = async ({ html }: Page) => html,
  withCache = async (render: Render, _parts: Parts) => render,
) {
  const parts = await partsOf(renderer);
  const render = await withCache(async (path) => (await renderer.render(path)).body, parts);
  const renderOnce = oncePerKey(render);
  const files = new Map(parts.files.map((path) => [path, () => renderOnce(path)]));
  const pages = [...parts.pages.map((path) => ({ file: `${path.slice(1)}index.html`, path })), missing];
  const policies = new Map<string, string>();

  async function renderPage({ file, path }: typeof missing, position: number) {
    const html = String(await render(path));
    const isStored = file !== missing.file && !path.startsWith("/embed/"); // an embed must not download the course
    const finished = finishPage(
      isStored ? await forOffline({ html, path, position, files, sourceHashes: parts.sourceHashes }) : html,
      basePath,
    );
    policies.set(file, finished.policy);
    return finished.html;
  }

  const contents = new Map<string, () => Promise<string | Buffer>>([
    ...[...files].map(([path, content]) => [decodeURI(path.slice(1)), content] as const),
    ...pages.map((page, position) => [page.file, () => renderPage(page, position)] as const),
  ]);
  const write = oncePerKey(async (file) => {
    const content = await contents.get(file)!();
    await mkdir(dirname(join(out, file)), { recursive: true });
    await writeFile(join(out, file), content);
  });

  return {
    /** Writes one file, such as `lessons/raft/index.html`, if the course has it. */
    write: async (file: string) => (contents.has(file) ? write(file) : undefined),
    // The renderer is another process, and works on the next page while this process finishes one.
    writeAll: () => inParallel([...contents.keys()], 2, write),
    /** The rules for `_headers`. A page's rule has its policy as soon as the page is written. */
    rules: () =>
      headerRules(
        pages.map(({ file }) => ({
          address: basePath + addressOf(file),
          policy: policies.get(file) ?? "default-src 'none'",
        })),
        basePath,
      ),
  };
}

/** `lessons/x/index.html` is served at `/lessons/x/`. */
export function addressOf(file: string) {
  return `/${file
    .split(sep)
    .join("/")
    .replace(/(^|\/)index\.html$/, "$1")}`;
}

import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { removeAfterExit } from "@lightcone/mdx/remove-after-exit";
import { compressFile, isWorthCompressing, qualities } from "../export/compress.ts";
import { openBuild, type BuildOptions } from "../export/open-build.ts";
import { oncePerKey } from "../once.ts";
import { startServer, type Served } from "./local-server.ts";
import { staticHost } from "./serve.ts";

/**
 * Serves the site that `exportCourse` would write, without waiting for all of it: each file is written and compressed at its first
 * request. The site's origin is the server's own, unless another one is given. Rejects with all mistakes of the course.
 */
export async function previewCourse({
  port = 0,
  ...course
}: BuildOptions & { readonly port?: number }): Promise<Served> {
  const { basePath = "" } = course;
  const served = await startServer(port, (origin) =>
    openPreview({ ...course, origin: course.origin ?? origin }),
  );
  return { ...served, url: `${served.url.slice(0, -1)}${basePath}/` };
}

/** The handler of such a server. `editPage` changes each finished page. */
export async function openPreview(course: BuildOptions, editPage?: (html: string) => string) {
  const { basePath = "" } = course;
  const dir = await mkdtemp(join(tmpdir(), "lightcone-preview-"));
  removeAfterExit(dir);
  const remove = () => rm(dir, { recursive: true, force: true, maxRetries: 3 }); // a last request may still be writing
  const finish = oncePerKey(async (file) => {
    const path = join(dir, file);
    const isPage = ["index.html", "404.html"].includes(basename(file));
    if (editPage && isPage) await writeFile(path, editPage(await readFile(path, "utf8")));
    await compressFile(path, qualities.quick);
  });
  try {
    const { write, rules, close } = await openBuild(course, dir);
    const prepare = async (file: string) => {
      await write(file);
      if (isWorthCompressing(file) && existsSync(join(dir, file))) await finish(file);
    };
    return { answer: staticHost({ dir, basePath, rules, prepare }), close: () => close().then(remove) };
  } catch (error) {
    await remove();
    throw error;
  }
}

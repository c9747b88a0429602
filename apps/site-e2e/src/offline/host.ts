/** A host that a test can stop, and on which it can publish a new version. */
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { createHash } from "node:crypto";
import { tmpdir } from "node:os";
import { dirname, join, relative, sep } from "node:path";
import { serve } from "@lightcone/site-builder";
import { folderOf } from "../sites.ts";

export type Host = Awaited<ReturnType<typeof openHost>>;

/** Serves the test course under /course. */
export async function openHost() {
  let server: Awaited<ReturnType<typeof serve>> | null = await serve({
    dir: folderOf("course"),
    port: 0,
    basePath: "/course",
  });
  const { url, port } = server;
  const folders: string[] = [];
  const newFolder = async () => {
    folders.push(await mkdtemp(join(tmpdir(), "host-")));
    return folders.at(-1)!;
  };
  const stop = async () => {
    await server?.close();
    server = null;
  };
  const replace = async (dir: string, basePath: string) => {
    await stop();
    server = await serve({ dir, port, basePath });
    if (server.port !== port) throw new Error(`Another program has taken the port ${port}.`);
  };
  return {
    url,
    port,
    /** Closes the port and all connections. */
    stop,
    /** Replaces all files by those of a version whose text has `to` in place of `from`. Both have the same length. */
    async publish(from: string, to: string) {
      const folder = await newFolder();
      await writeNextVersion(folder, from, to);
      await replace(folder, "/course");
    },
    /** Also serves the course at the root of the host, as a second course on the same origin. */
    async addRootCourse() {
      const folder = await newFolder();
      await cp(folderOf("root"), folder, { recursive: true, filter: isOriginal });
      await cp(folderOf("course"), join(folder, "course"), { recursive: true, filter: isOriginal });
      await replace(folder, "");
    },
    async close() {
      await stop();
      for (const folder of folders) await rm(folder, { recursive: true });
    },
  };
}

const isOriginal = (path: string) => !/\.(br|gz)$/.test(path);

/** Every name with a hash contains this mark in the next version. Only fonts keep their names. */
export const nextMark = "next-version";

const renamed = (text: string) =>
  text
    .replace(/static\/(chunks|offline)\/(?=[\w-])/g, `$&${nextMark}-`)
    .replace(/(?<=\.[\da-f]{12})(?=\.(?:js|json|html)\b)/g, `.${nextMark}`)
    .replace(/(?<=^\{"version":")/, nextMark);

const hashesIn = (html: string) =>
  [...html.matchAll(/<script\b[^>]*>(.+?)<\/script>/gs)].map(([, script = ""]) =>
    createHash("sha256").update(script).digest("base64"),
  );

/**
 * Writes the export as it would be after a change of every script and module. Compiling a second site would take minutes.
 * The pages keep their policies in their `meta` elements.
 */
async function writeNextVersion(folder: string, from: string, to: string) {
  const old = folderOf("course");
  for (const entry of await readdir(old, { recursive: true, withFileTypes: true })) {
    const path = relative(old, join(entry.parentPath, entry.name)).replaceAll(sep, "/");
    if (!entry.isFile() || !isOriginal(path) || path === "_headers") continue;
    const content = await readFile(join(old, path), "latin1");
    let changed = /\.(css|html|js|json|txt)$/.test(path) ? renamed(content) : content;
    if (path.endsWith(".html") && !path.startsWith("generated/"))
      changed = withNewHashes(content, changed.replaceAll(from, to));
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, renamed(path)), changed, "latin1");
  }
}

function withNewHashes(before: string, after: string): string {
  const [olds, news] = [before, after].map((page) =>
    hashesIn(
      Buffer.from(page, "latin1")
        .toString()
        .replace(/<script\b[^>]*><\/script>/g, ""),
    ),
  );
  return olds!.reduce((page, hash, place) => page.replace(hash, news![place]!), after);
}

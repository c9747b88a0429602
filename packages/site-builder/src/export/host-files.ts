/** The files that an author adds to a site for its host, such as `CNAME`. */
import { existsSync } from "node:fs";
import { copyFile, mkdir, readdir, readFile, rm } from "node:fs/promises";
import { dirname, join, posix, relative } from "node:path";
import { decodeText } from "@lightcone/mdx/load";

/** A course may already have a folder `public` or `static`, which an upgrade must not begin to publish. */
export const HOST_FILES = "host-files";

/** File managers create these files unasked. */
export const isClutter = (name: string): boolean => [".DS_Store", "Thumbs.db", "desktop.ini"].includes(name);

/** Copies a course's files for the host into a site, except for `_headers`. Returns their paths, and the text of `_headers`. */
export async function addHostFiles(
  course: string,
  site: string,
): Promise<{ paths: string[]; headers: string }> {
  const source = join(course, HOST_FILES);
  if (!existsSync(source)) return { paths: [], headers: "" };
  const paths = await listFiles(source, "");
  for (const path of paths.filter((each) => each !== "_headers")) {
    const target = join(site, path);
    try {
      await mkdir(dirname(target), { recursive: true });
      // A host would prefer the compressed copies of the file that this one replaces.
      for (const ending of [".gz", ".br"]) await rm(target + ending, { force: true });
      await copyFile(join(source, path), target);
    } catch (cause) {
      const { code } = cause as NodeJS.ErrnoException;
      const hint = "Make it readable, or rename it if the site already uses its name.";
      throw new Error(`${HOST_FILES}/${path} cannot be copied into the site (${code}). ${hint}`, { cause });
    }
  }
  if (!paths.includes("_headers")) return { paths, headers: "" };
  const headers = decodeText(await readFile(join(source, "_headers")), `${HOST_FILES}/_headers`);
  if (headers.ok) return { paths, headers: headers.value };
  throw new Error(
    headers.problems
      .map(({ file, line, message, hint }) => `${file}:${line}: ${message}. ${hint}`)
      .join("\n"),
  );
}

const usualNames =
  /^(?:CNAME|_redirects|_headers|\.htaccess|\.well-known|robots\.txt|google[\da-f]+\.html|BingSiteAuth\.xml)$/;

/** Warns about files for the host that are where other tools expect them. */
export async function misplacedFileWarnings(course: string, out: string): Promise<string[]> {
  const paths: string[] = [];
  for (const folder of ["", "public", "static"]) {
    const names = await readdir(join(course, folder)).catch((): string[] => []);
    const isSite = relative(out, join(course, folder)) === "" || names.includes("_next");
    if (isSite) continue;
    const omitted = names.filter(
      (name) => usualNames.test(name) && !existsSync(join(course, HOST_FILES, name)),
    );
    paths.push(...omitted.map((name) => posix.join(folder, name)));
  }
  return paths.map(
    (path) => `warning: the build does not copy ${path}. To publish it, move it into ${HOST_FILES}/.`,
  );
}

async function listFiles(source: string, folder: string): Promise<string[]> {
  const paths: string[] = [];
  for (const entry of await readdir(join(source, folder), { withFileTypes: true })) {
    const path = posix.join(folder, entry.name);
    if (entry.name === ".git" || isClutter(entry.name)) continue;
    if (entry.isSymbolicLink())
      throw new Error(
        `${HOST_FILES}/${path} is a symbolic link, which could publish private files. Replace it with a copy.`,
      );
    paths.push(...(entry.isDirectory() ? await listFiles(source, path) : [path]));
  }
  return paths.sort();
}

// @ts-check
/** Keeps the draft of the last build, so that a site can move to another place without being rendered again. */
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { mkdir, mkdtemp, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { isExport as isCourseExport } from "./export-course.mjs";
import { compiled } from "../folders.mjs";
import { placeDraft, signature } from "./place-draft.mjs";

/** Whether a folder contains an export, of one course or of several. @param {string} folder */
export const isExport = (folder) =>
  isCourseExport(folder) ||
  ([".nojekyll", "_headers"].every((name) => existsSync(join(folder, name))) &&
    readFileSync(join(folder, "_headers"), "utf8").startsWith(signature));

/**
 * Writes a site to `out`. If only the place has changed since the last build, the draft of that build is rewritten. A build for the
 * same place always renders, because a course may import files outside of its folder, whose changes this function does not see.
 * @param {{ folder: string, out: string } & import("./place-draft.mjs").Place} site
 * @param {(draft: string, earlier: string) => Promise<unknown>} render Writes the draft to a folder; `earlier` may hold the last one.
 *   If it rejects, `out` stays as it is.
 * @returns {Promise<"rendered" | "rewritten">}
 */
export async function buildFromDraft({ out, basePath = "", origin, ...site }, render) {
  const folder = resolve(site.folder);
  const packages = packagesAbove(folder);
  const cache = await cacheIn(packages);
  const kept = cache && join(cache, hashOf(folder));
  const installed = [".package-lock.json", ".modules.yaml"].map((name) => join(packages ?? folder, name));
  const sources = [folder, ...installed, compiled.notices, compiled.files].flatMap((path) => stampsOf(path));
  const now = { sources: hashOf([site, sources]), place: hashOf([basePath, origin]) };

  // A build takes the draft out of the cache while it works, so two builds at once never share files.
  const own = await mkdtemp(join(cache ?? tmpdir(), "lightcone-build-"));
  const [taken, draft, note] = [join(own, "last"), join(own, "last/site"), join(own, "last/made.json")];
  try {
    if (kept) await rename(kept, taken).catch(() => {});
    const last = JSON.parse(await readFile(note, "utf8").catch(() => "{}"));
    const isMove = last.sources === now.sources && last.place !== now.place;
    if (!isMove) {
      const earlier = join(own, "earlier");
      if (existsSync(draft)) await rename(draft, earlier);
      await render(draft, earlier);
    }
    await placeDraft(draft, out, { basePath, origin });
    await writeFile(note, JSON.stringify(now));
    if (kept) await rename(taken, kept).catch(() => {}); // another build may have been faster
    return isMove ? "rewritten" : "rendered";
  } finally {
    await rm(own, { recursive: true, force: true });
  }
}

/** @param {string} folder @returns {string | null} */
function packagesAbove(folder) {
  if (existsSync(join(folder, "node_modules"))) return join(folder, "node_modules");
  return dirname(folder) === folder ? null : packagesAbove(dirname(folder));
}

/** The folder for drafts; null if it cannot be made. @param {string | null} packages */
async function cacheIn(packages) {
  if (packages === null) return null;
  const cache = join(packages, ".cache/lightcone/drafts");
  return mkdir(cache, { recursive: true }).then(
    () => cache,
    () => null,
  );
}

/**
 * The path, size and time of the last change of each file at or below a path, without packages and exports.
 * @param {string} path
 * @param {Set<string>} seen Links may form a circle.
 * @returns {string[]}
 */
function stampsOf(path, seen = new Set()) {
  try {
    const found = statSync(path);
    if (!found.isDirectory()) return [`${path} ${found.size} ${found.ctimeMs}`];
    if (isExport(path) || seen.has(realpathSync(path))) return [];
    seen.add(realpathSync(path));
    return readdirSync(path)
      .filter((name) => !["node_modules", ".git", ".DS_Store"].includes(name))
      .flatMap((name) => stampsOf(join(path, name), seen));
  } catch {
    return []; // a file that cannot be read is not part of the site
  }
}

/** @param {unknown} value */
const hashOf = (value) => createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, 32);

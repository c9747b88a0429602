// @ts-check
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { inAscii } from "../html/ascii-page.mjs";
import { compressFolder } from "./compress.mjs";
import { draftPlace, hasPlaceholder } from "./draft-place.mjs";
import { formatHeaders, parseHeaders, withinLimits } from "./headers.mjs";
import { changePage } from "../html/page-data.mjs";
import { pagePolicy } from "../html/policy.mjs";

/** @typedef {{ basePath?: string | undefined, origin?: string | undefined }} Place */

/** The first line of `_headers`. It marks a folder that a later build may replace. */
export const signature = "# This folder is a site made by Lightcone.\n";

/**
 * Replaces the folder `out` by the files of a draft, rewritten for a place. Next does not run.
 * @param {string} draft
 * @param {string} out
 * @param {Place} place
 */
export async function placeDraft(draft, out, { basePath = "", origin = "http://localhost:4321" }) {
  /** @param {string} text */
  const change = (text) =>
    text.replaceAll(draftPlace.origin, () => origin).replaceAll(draftPlace.basePath, () => basePath);
  /** A policy contains the hashes of its page's scripts, so it changes with them. @type {Map<string, string>} */
  const policies = new Map();
  /** @param {string} html */
  const placePage = (html) => {
    const page = inAscii(changePage(html, change));
    const [before, after] = [pagePolicy(html), pagePolicy(page)];
    policies.set(before, after);
    return page.replace(before, after);
  };

  await rm(out, { recursive: true, force: true });
  await mkdir(out, { recursive: true });
  // These two come first, so that the next build also replaces an interrupted one.
  await writeFile(join(out, "_headers"), signature);
  await writeFile(join(out, ".nojekyll"), "");
  for (const entry of await readdir(draft, { recursive: true, withFileTypes: true })) {
    const file = relative(draft, join(entry.parentPath, entry.name));
    if (!entry.isFile() || file === "_headers") continue;
    const content = await readFile(join(draft, file));
    const rewrite = file.endsWith(".html") ? placePage : change;
    await mkdir(dirname(join(out, file)), { recursive: true });
    await writeFile(join(out, file), hasPlaceholder(content) ? rewrite(String(content)) : content);
  }
  const headers = change(await readFile(join(draft, "_headers"), "utf8")).replace(
    /default-src .*(?=; frame-ancestors)/g,
    (policy) => policies.get(policy) ?? policy,
  );
  await writeFile(join(out, "_headers"), signature + formatHeaders(withinLimits(parseHeaders(headers))));
  await compressFolder(out);
}

// @ts-check
/** The exports that `lightcone build` makes: of one course, or of several with a front page. */
import { readFile, rm, writeFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { compressFolder } from "./compress.mjs";
import { draftPlace } from "./draft-place.mjs";
import { buildFromDraft } from "./drafts.mjs";
import { exportCourse as renderCourse } from "./export-course.mjs";
import { site as siteFolder } from "../folders.mjs";
import { frontPage, missingPage } from "../html/front-page.mjs";
import { formatHeaders, headerRules, parseHeaders } from "./headers.mjs";

/** @typedef {Parameters<typeof renderCourse>[0]} Export */

/** Exports the site of a course to a folder, which is replaced only if the course has no mistakes. @param {Export} course */
export const exportCourse = (course) =>
  buildFromDraft(withDefaults(course), (out, earlier) =>
    renderDraft({ ...course, ...draftPlace, out }, [earlier]),
  );

/**
 * Exports each course of a list under its name, and the front page.
 * @param {Export & { folder: string }} site
 * @param {import("../html/front-page.mjs").CourseList} list
 */
export const exportCourses = (site, list) =>
  buildFromDraft(withDefaults(site), async (draft, earlier) => {
    /** @type {string[]} */
    const mistakes = [];
    const first = join(draft, list.courses[0]?.name ?? "");
    for (const { name } of list.courses) {
      const course = {
        ...site,
        folder: join(site.folder, name),
        shownAs: posix.join(site.shownAs ?? "", name),
        out: join(draft, name),
        origin: draftPlace.origin,
        basePath: `${draftPlace.basePath}/${name}`,
        allCourses: `${draftPlace.basePath}/`,
      };
      await renderDraft(course, [join(earlier, name), first]).catch(({ message }) => mistakes.push(message));
    }
    if (mistakes.length > 0) throw new Error(mistakes.join("\n\n"));
    await joinCourses(draft, list);
  });

/**
 * Compressing the scripts takes half of a small course's build, so this step takes the copies of similar exports.
 * @param {Export} course
 * @param {string[]} similar
 */
const renderDraft = (course, similar) =>
  renderCourse(course, (step, work) =>
    step === "compressed copies" ? compressFolder(course.out, similar) : work(),
  );

/** @param {Export} site */
const withDefaults = (site) => ({
  ...site,
  folder: site.folder ?? join(siteFolder, "../../content"),
  origin: site.origin ?? process.env["LIGHTCONE_ORIGIN"],
});

/**
 * Writes the files that hosts read only at the top of a site.
 * @param {string} draft
 * @param {import("../html/front-page.mjs").CourseList} list
 */
async function joinCourses(draft, list) {
  const { basePath, origin } = draftPlace;
  const names = list.courses.map(({ name }) => name);
  const home = await readFile(join(draft, names[0] ?? "", "index.html"), "utf8");
  const front = frontPage(list, home, basePath);
  await writeFile(join(draft, "index.html"), front.html);
  await writeFile(join(draft, "404.html"), missingPage(list, home, basePath).html);

  const rules = headerRules([{ address: `${basePath}/`, policy: front.policy }], basePath);
  for (const name of names) {
    const own = parseHeaders(await readFile(join(draft, name, "_headers"), "utf8"));
    rules.push(...own.filter(({ pattern }) => pattern !== `${basePath}/${name}/*`)); // the site has this rule
    for (const file of ["_headers", ".nojekyll", "robots.txt"]) await rm(join(draft, name, file));
  }
  await writeFile(join(draft, "_headers"), formatHeaders(rules));
  const sitemaps = names.map((name) => `Sitemap: ${origin}${basePath}/${name}/sitemap.xml\n`);
  await writeFile(join(draft, "robots.txt"), `User-agent: *\nAllow: /\n${sitemaps.join("")}`);
}

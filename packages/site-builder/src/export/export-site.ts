/** The exports that `lightcone build` makes: of one course, or of several with a front page. */
import { existsSync } from "node:fs";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join, posix } from "node:path";
import type { CourseList } from "@lightcone/mdx/load";
import { frontPage, missingPage } from "../html/front-page.ts";
import { compressFolder } from "./compress.ts";
import { headerRules, type Rule } from "./headers.ts";
import { HOST_FILES } from "./host-files.ts";
import { openBuild, type BuildOptions } from "./open-build.ts";
import { pruneCompiled } from "./prune.ts";
import { replaceSite } from "./site-folder.ts";

type Export = BuildOptions & {
  /** This folder is replaced, but only if the build succeeds. */
  readonly out: string;
  /** Whether texts get Brotli and gzip copies; true by default. */
  readonly compress?: boolean;
};

/** Exports the site of a course, and returns notices for its author. Rejects with all its mistakes. */
export async function exportCourse({ out, compress = true, ...course }: Export): Promise<string[]> {
  const notices: string[] = [];
  const aboutFolder = await replaceSite({ out, course: course.folder }, async (folder) => {
    const written = await writeCourse(course, folder);
    notices.push(...written.notices);
    if (compress) await compressFolder(folder, course.cache);
    return written.rules;
  });
  return [...notices, ...aboutFolder];
}

/** Exports each course of a list under its name, and the front page. Rejects with the mistakes of all courses. */
export async function exportCourses(
  { out, compress = true, ...site }: Export & { readonly folder: string },
  list: CourseList,
): Promise<string[]> {
  const notices: string[] = [];
  const aboutFolder = await replaceSite({ out, course: site.folder }, async (folder) => {
    const { basePath = "" } = site;
    const mistakes: string[] = [];
    const rules: Rule[] = [];
    for (const { name } of list.courses) {
      const course = {
        ...site,
        folder: join(site.folder, name),
        shownAs: posix.join(site.shownAs ?? "", name),
        basePath: `${basePath}/${name}`,
        allCourses: `${basePath}/`,
      };
      try {
        const own = await writeCourse(course, join(folder, name));
        notices.push(...own.notices.map((notice) => `${name}: ${notice}`));
        rules.push(...own.rules.filter(({ pattern }) => pattern !== `${course.basePath}/*`)); // the site has this rule
        await rm(join(folder, name, "robots.txt"));
      } catch (error) {
        mistakes.push((error as Error).message);
      }
    }
    if (mistakes.length > 0) throw new Error(mistakes.join("\n\n"));
    const top = await writeTop(site, list, folder);
    if (compress) await compressFolder(folder, site.cache);
    return [...top, ...rules];
  });
  const misplaced = list.courses
    .filter(({ name }) => existsSync(join(site.folder, name, HOST_FILES)))
    .map(
      ({ name }) => `warning: the site lacks ${name}/${HOST_FILES}/. Move that folder beside courses.json.`,
    );
  return [...notices, ...aboutFolder, ...misplaced];
}

async function writeCourse(course: BuildOptions, folder: string) {
  const build = await openBuild(course, folder);
  await build.writeAll().finally(build.close);
  await pruneCompiled(folder);
  return { rules: build.rules(), notices: build.notices };
}

/** Writes the files that hosts read only at the top of a site. */
async function writeTop(
  { basePath = "", origin = process.env["LIGHTCONE_ORIGIN"] }: BuildOptions,
  list: CourseList,
  folder: string,
): Promise<Rule[]> {
  const names = list.courses.map(({ name }) => name);
  const home = await readFile(join(folder, names[0] ?? "", "index.html"), "utf8");
  const front = frontPage(list, home, basePath);
  await writeFile(join(folder, "index.html"), front.html);
  await writeFile(join(folder, "404.html"), missingPage(list, home, basePath).html);
  const sitemaps = origin ? names.map((name) => `Sitemap: ${origin}${basePath}/${name}/sitemap.xml\n`) : [];
  await writeFile(join(folder, "robots.txt"), `User-agent: *\nAllow: /\n${sitemaps.join("")}`);
  return headerRules([{ address: `${basePath}/`, policy: front.policy }], basePath);
}

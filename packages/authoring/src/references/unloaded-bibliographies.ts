import { globSync } from "node:fs";
import { join, posix, sep } from "node:path";
import { type Course, type LessonIR, textsOf } from "@lightcone/mdx";
import { type CourseReader, exportedFiles, howToLoadWorks } from "@lightcone/mdx/load";
import type { Problem } from "../course/problem.ts";

const bibliographyName = /\.(?:bib|bibtex|biblatex|ris|csl\.json)$|^bibliography\.(?:json|ya?ml)$/i;
const loadedFiles = ["bibliography.json", ...exportedFiles];

/**
 * The warnings about bibliographies with another name or place than the course reads. It looks beside `course.json`, in the folders
 * there, and in those that lead to a lesson. A file that a lesson links to is a handout.
 */
export async function findUnloadedBibliographies(
  reader: CourseReader,
  course: Course,
  texts: readonly LessonIR[],
): Promise<Problem[]> {
  const ownPaths = textsOf(course).flatMap(({ path, from }) => (from ? [] : path));
  const folders = new Set(["", ...listIn(reader.folder, "", "*/"), ...ownPaths.flatMap(foldersAbove)]);
  const handouts = texts.flatMap(({ addresses }) => addresses.map(({ url }) => posix.basename(url)));
  const isHandout = (name: string) => handouts.includes(name) || handouts.includes(encodeURI(name));
  const problems: Problem[] = [];
  for (const path of [...folders].flatMap((folder) => listIn(reader.folder, folder, "*.*")).sort()) {
    const name = posix.basename(path);
    if (!bibliographyName.test(name) || isHandout(name) || (await isLoaded(path, reader))) continue;
    problems.push({
      file: reader.nameOf(path),
      line: 1,
      column: 1,
      severity: "warning",
      message: "the course does not load this bibliography, so lessons cannot cite its works",
      hint: `${howToLoadWorks}. If you already have that file, move these entries into it.`,
    });
  }
  return problems;
}

/** Some file systems ignore the case of a name. */
const isLoaded = async (path: string, reader: CourseReader): Promise<boolean> =>
  loadedFiles.includes(path.toLowerCase()) && (await reader.bytes(path.toLowerCase())) !== null;

const listIn = (root: string, folder: string, pattern: string): string[] =>
  globSync(pattern, { cwd: join(root, folder) }).map((name) => posix.join(folder, name.replaceAll(sep, "/")));

function foldersAbove(path: string): string[] {
  const names = path.split("/").slice(0, -1);
  return names.map((_, place) => names.slice(0, place + 1).join("/"));
}

/** The works that a reference manager has exported. There may be thousands, and a course takes only those that it cites. */
import { once } from "@lightcone/base";
import type { Work } from "./bibliography.ts";
import type { CourseFolder } from "../files/course-folder.ts";
import { decodeFile } from "../files/decode-text.ts";
import { asWarning, type Loaded } from "../diagnostics/problem.ts";
import type { LessonProblem } from "../model/ir.ts";
import { readCsl } from "./csl.ts";
import { type Entry, type ExportedFile, type Words, workOf } from "./publication.ts";

export const exportedFiles = ["bibliography.bib", "bibliography.csl.json"];

/** The entries of `bibliography.bib` and `bibliography.csl.json`. */
export type Collection = {
  readonly ids: readonly string[];
  /** The entries that are broken or have the id of another one. They stop nothing unless they are cited. */
  readonly warnings: readonly LessonProblem[];
  /** A work and the warnings about it, or the reason why it cannot be cited; undefined for an unknown id. */
  find(
    id: string,
  ):
    | { readonly work: Work; readonly warnings: readonly LessonProblem[] }
    | { readonly work: null; readonly problem: LessonProblem }
    | undefined;
};

/** Null if the course has no exported file. `written` are the works of `bibliography.json`, which come first. */
export async function readCollection(
  folder: CourseFolder,
  written: readonly Work[],
): Promise<Loaded<Collection | null>> {
  const files: ExportedFile[] = [];
  for (const path of exportedFiles) {
    const bytes = await folder.read(path);
    if (bytes === null) continue;
    const reading = await readOnce(path, folder.nameOf(path), bytes);
    if (!reading.ok) return reading;
    files.push(reading.value);
  }
  return { ok: true, value: files.length === 0 ? null : collectionOf(files, written) };
}

/** `dev` reads the course for every page, and a file with 5,000 works takes about half a second. */
const lastRead = new Map<
  string,
  { file: string; bytes: Uint8Array; reading: Promise<Loaded<ExportedFile>> }
>();

/** Each cited entry takes a few milliseconds more. The entries of an unchanged file are the same objects. */
const convertOnce = once(workOf);

function readOnce(path: string, file: string, bytes: Uint8Array): Promise<Loaded<ExportedFile>> {
  const last = lastRead.get(path);
  if (last?.file === file && Buffer.compare(last.bytes, bytes) === 0) return last.reading;
  const reading = readExported(file, bytes);
  lastRead.set(path, { file, bytes, reading });
  return reading;
}

async function readExported(file: string, bytes: Uint8Array): Promise<Loaded<ExportedFile>> {
  // Abstracts have often lost characters. These matter only in the fields that a page shows.
  const text = decodeFile(bytes, file);
  if (!text.ok) return text;
  if (file.endsWith(".json")) return readCsl(text.value, file);
  const { readBibtex } = await import("./bibtex.ts"); // most courses need no parser of LaTeX
  return { ok: true, value: readBibtex(text.value, file) };
}

function collectionOf(files: readonly ExportedFile[], written: readonly Work[]): Collection {
  const byId = Map.groupBy(
    files.flatMap(({ entries }) => entries),
    ({ id }) => id,
  );
  const found = new Map<string, ReturnType<Collection["find"]>>();
  return {
    ids: [...byId.keys()],
    warnings: files.flatMap(({ entries, warnings }) => [...warnings, ...repeatedIds(entries)]),
    find(id) {
      const entries = byId.get(id);
      if (entries && !found.has(id))
        found.set(
          id,
          choose(
            entries,
            written.find((work) => work.id === id),
          ),
        );
      return found.get(id);
    },
  };
}

/** As in BibTeX, the first entry with an id counts. A mere copy of it is harmless. */
const repeatedIds = (entries: readonly Entry[]) =>
  [...Map.groupBy(entries, ({ id }) => id).values()].flatMap(([first, ...later]) =>
    later
      .filter((entry) => entry.content() !== first!.content())
      .map((entry) => ignored(entry, `the entry on line ${first!.position().line}`)),
  );

function choose(entries: readonly Entry[], written: Work | undefined): ReturnType<Collection["find"]> {
  const first = entries[0]!;
  const reading = written ? { work: written, remarks: [] } : convertOnce(first);
  if ("mistake" in reading) return { work: null, problem: problemOf(first, reading.mistake) };
  const { work, remarks } = reading;
  const rival = written ? first : entries.find(({ file }) => file !== first.file);
  const warnings = remarks.map((remark) => asWarning(problemOf(first, remark)));
  if (rival && !isSame(rival, work))
    warnings.push(ignored(rival, `another work in ${written ? "bibliography.json" : first.file}`));
  return { work, warnings };
}

function isSame(entry: Entry, { title, year }: Work): boolean {
  const reading = convertOnce(entry);
  return (
    "work" in reading &&
    reading.work.year === year &&
    reading.work.title.toLowerCase() === title.toLowerCase()
  );
}

const ignored = (entry: Entry, other: string) =>
  asWarning(
    problemOf(entry, {
      message: `is ignored, because ${other} has the same id`,
      hint: "Remove or rename one of the two.",
    }),
  );

const problemOf = (entry: Entry, { message, hint }: Words): LessonProblem => ({
  file: entry.file,
  ...entry.position(),
  message: `the entry \`${entry.id}\` ${message}`,
  hint,
});

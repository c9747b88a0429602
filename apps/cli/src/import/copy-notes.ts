/** Converts the pages, decides which of them are public, and writes their copies. */
import { existsSync } from "node:fs";
import { basename, join, posix, resolve } from "node:path";
import { type Course, textsOf } from "@lightcone/mdx";
import type { Lesson } from "./add-lessons.ts";
import { convertPage, type Doubt } from "./convert/convert-page.ts";
import { capitalize } from "./convert/markdown.ts";
import { hashOf, type ImportRecord, type Outcome, readRecord, writeCopy, writeRecord } from "./copies.ts";
import { hasNewWords } from "./lost-words.ts";
import { earlierCopy, publishMatcher } from "./publishing.ts";
import type { Notice } from "./report.ts";
import { reviewPage } from "./review.ts";
import { latinName, slugFor, unusedName } from "./slugs.ts";
import { pathFrom } from "./source/files.ts";
import type { Notes } from "./source/notes.ts";
import { isNote, type Page } from "./source/page.ts";
import { type Site, siteOf } from "./source/site.ts";
import { seemsForeign, summaryOf } from "./summary.ts";

type Import = {
  readonly notes: Notes;
  readonly root: string;
  readonly source: string;
  readonly course: string;
  readonly table: Course;
  /** The values of `--publish`. */
  readonly publish: readonly string[];
  readonly notices: Notice[];
};

/** The lessons for `course.json`, and the last lines of the report. */
export function copyNotes(job: Import): { lessons: Lesson[]; summary: string[] } {
  const { notes, source, course, table, notices } = job;
  const chosen = chosenFiles(job);
  const destination = destinationOf(job);
  const folder = join(course, destination);
  const { files = {}, published = {} } = readRecord(folder) ?? {};
  const record: ImportRecord = { version: 1, source: pathFrom(course, source), files };
  const earlier = new Map(
    notes.pages.map(({ file }) => [file, earlierCopy(folder, notes.copyOf(file), record)]),
  );
  const mayStayPublic = ({ file }: Page) => chosen.has(file) || earlier.get(file)?.isPublic === true;
  const site = siteOf(notes, mayStayPublic);
  const slugs = new Map(textsOf(table).map(({ path, slug }) => [posix.normalize(path), slug]));
  const taken = new Set(textsOf(table).flatMap(({ slug, formerSlugs = [] }) => [slug, ...formerSlugs]));
  const counts = { new: 0, updated: 0, unchanged: 0, edited: 0 };
  const attachments = new Set<string>();
  const drafts = new Set<string>();
  const lessons: Lesson[] = [];
  let hasDoubts = false;

  function write(file: string, content: Buffer): Outcome {
    const outcome = writeCopy(folder, site.copyOf(file), content, record);
    if (outcome === "edited")
      notices.push({
        file,
        message: `${destination}/${site.copyOf(file)} was edited, so it stays as it is. To replace it, delete it and import again.`,
      });
    return outcome;
  }

  /** Writes the copy of a page, unless that would publish doubtful text without the author's word. */
  function copyPage(page: Page, { doubts, textOf }: Converted): Outcome | "kept" {
    const { file } = page;
    const copy = site.copyOf(file);
    const before = earlier.get(file) ?? null;
    const isDeclared = page.draftReason !== null && page.draftReason !== page.doubts[0];
    const isChosen = !isDeclared && (chosen.has(file) || before?.isOnlyPublished === true);
    if (isChosen && doubts.length > 0) published[copy] = doubts.map(({ reason }) => reason);
    if (isChosen && before?.isOnlyPublished) files[copy] = hashOf(copy, Buffer.from(before.text));
    const isDraft = isDeclared || (doubts.length > 0 && !mayStayPublic(page));
    if (isDraft) delete published[copy];
    const open = doubts.filter(({ reason }) => !published[copy]?.includes(reason));
    const text = textOf({ isDraft });
    const addsDoubtfulText = !isDraft && open.length > 0 && before !== null && hasNewWords(text, before.text);
    const outcome = addsDoubtfulText ? "kept" : write(file, Buffer.from(text));
    const isPublic = outcome === "edited" ? before!.isPublic : !isDraft;
    if (!isPublic) drafts.add(file);
    hasDoubts ||= !isPublic && !isDeclared && outcome !== "edited";
    const reasons = isDeclared ? [{ file, reason: page.draftReason }] : open;
    for (const { reason, ...place } of reasons)
      notices.push({ ...place, ...remarkOn(reason, isPublic, isDeclared, outcome) });
    return outcome;
  }

  const isListed = [...slugs.keys()].some((path) => path.startsWith(`${destination}/`));
  for (const page of site.pages.values()) {
    const { file } = page;
    const path = `${destination}/${site.copyOf(file)}`;
    if (isListed && site.copyOf(file) in files && !slugs.has(path)) {
      const message = `its lesson was removed from course.json, and stays out. To bring it back, list "${path}" there.`;
      notices.push({ file, message, kind: "skipped" });
      continue;
    }
    const converted = tryToConvert(page, site, job);
    if (converted === null) continue;
    const outcome = copyPage(page, converted);
    counts[outcome === "kept" ? "unchanged" : outcome]++;
    if (outcome !== "edited") for (const notice of converted.notices) notices.push(notice);
    if (outcome !== "kept") for (const attachment of converted.attachments) attachments.add(attachment);
    const slug = slugs.get(path) ?? slugFor(path, taken);
    taken.add(slug);
    const part = capitalize(site.partOf(page) || (site.project.title ?? basename(source)));
    if (slug !== table.opening?.slug)
      lessons.push({ slug, path, part, title: drafts.has(file) ? "" : converted.title });
    slugs.delete(path);
  }
  for (const file of attachments) write(file, site.files.bytes(file));
  writeRecord(folder, { ...record, ...(Object.keys(published).length > 0 && { published }) });

  const unused = notes.inFolder.filter((file) => !isNote(file) && !attachments.has(file));
  for (const file of unused.filter((each) => otherDocument.test(each)))
    notices.push({
      file,
      kind: "skipped",
      message: "not a lesson, because the import cannot read this format. Export it as Markdown.",
    });
  const orphans = Object.keys(files)
    .map((path) => `${destination}/${path}`)
    .filter((path) => slugs.has(path) && earlierCopy(course, path, record)?.isPublic)
    .map(
      (path) =>
        `! ${path}: its original is no longer imported, but this copy is still public. To unpublish it, remove it from course.json.`,
    );
  const total = Object.values(counts).reduce((sum, count) => sum + count);
  const outcome = {
    destination,
    counts,
    published: total - drafts.size,
    drafts: drafts.size,
    attachments: attachments.size,
    orphans: orphans.length,
    unused,
    hasDoubts,
    seemsForeign: table.language === undefined && seemsForeign(notes.pages.map(({ body }) => body)),
  };
  return { lessons, summary: [...orphans, ...summaryOf(outcome, notices)] };
}

const otherDocument = /\.(?:docx?|pptx?|odt|odp|rtf|key|pages|org|adoc|asciidoc|typ|textile|rnw|lyx|wiki)$/i;

function remarkOn(
  reason: string,
  isPublic: boolean,
  isDeclared: boolean,
  outcome: Outcome | "kept",
): Pick<Notice, "message" | "kind"> {
  if (!isPublic) {
    const advice = isDeclared ? ' To publish it, remove "draft: true" from the copy.' : "";
    return { message: `a draft, because ${reason}.${advice}`, kind: "held" };
  }
  if (isDeclared)
    return {
      message: `its edited copy is still public, although ${reason}. To hide it, add "draft: true" to the copy.`,
    };
  const state = outcome === "kept" ? "stays public without its new text" : "stays public";
  return {
    message: `${state}, although ${reason}. Confirm it with --publish, or add "draft: true" to the copy.`,
  };
}

/** @throws if a value of `--publish` names no note. */
function chosenFiles({ notes, root, source, publish }: Import): Set<string> {
  const chosen = publish.flatMap((pattern) => {
    // The report names files from the current folder, so such a path must work too.
    const own = pattern
      .replaceAll("\\", "/")
      .split(`${basename(source)}/`)
      .slice(1)
      .join(`${basename(source)}/`);
    const found = [pattern, ...(own ? [own] : [])]
      .map(publishMatcher)
      .map((matches) => notes.pages.filter(({ file }) => matches(pathFrom(source, join(root, file)))))
      .find(({ length }) => length > 0);
    if (found === undefined)
      throw new Error(
        `--publish ${pattern} names no note. Write a path that begins in the folder of the notes.`,
      );
    return found.map(({ file }) => file);
  });
  return new Set(chosen);
}

/** The folder of an earlier import of these notes, even if they have moved since; or else a new one. */
function destinationOf({ notes, source, course }: Import): string {
  const copies = new Set(notes.pages.map(({ file }) => notes.copyOf(file)));
  return unusedName(`imported/${latinName(basename(source)) || "notes"}`, (folder) => {
    const record = readRecord(join(course, folder));
    if (record === null || resolve(course, record.source) === source) return false;
    const earlier = Object.keys(record.files).filter((path) => path.endsWith(".md"));
    return existsSync(resolve(course, record.source)) || earlier.some((path) => !copies.has(path));
  });
}

type Converted = Pick<ReturnType<typeof convertPage>, "textOf" | "attachments" | "notices"> & {
  readonly doubts: readonly Doubt[];
  readonly title: string;
};

/** One note, for example with thousands of nested quotes, must not hold up the others. */
function tryToConvert(page: Page, site: Site, { table, notices }: Import): Converted | null {
  try {
    const converted = convertPage(page, site);
    const review = reviewPage(page, converted, site, table.allowedHosts ?? []);
    return {
      ...converted,
      title: review.title,
      doubts: [...converted.doubts, ...review.doubts],
      notices: [...converted.notices, ...review.notices],
    };
  } catch (error) {
    notices.push({
      file: page.file,
      isFailure: true,
      message: `this note could not be converted (${(error as Error).message}). Split or simplify it.`,
    });
    return null;
  }
}

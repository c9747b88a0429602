/** Reads a folder of notes: which of its files are pages, their order, and the reasons to hold them back. */
import { posix } from "node:path";
import ignore from "ignore";
import { type ConvertedFiles, withConversions } from "../formats/converted.ts";
import { doubtFinder } from "../privacy/page-doubts.ts";
import type { Notice } from "../report.ts";
import { unusedName } from "../slugs.ts";
import type { Files } from "./files.ts";
import { fileFinder } from "./find-file.ts";
import { inFolderOrder, tableOfContents } from "./order.ts";
import { isMarkdown, isNote, type Page, readPage } from "./page.ts";
import type { Project } from "./project.ts";
import { asData, asTexts } from "./yaml.ts";

export type Notes = ReturnType<typeof readNotes>;

/** `folder` is the one to import, from the root of the project; empty for the root itself. */
export function readNotes(onDisk: Files, project: Project, folder: string, notices: Notice[]) {
  const prefix = folder && `${folder}/`;
  const inFolder = [...onDisk.paths].filter((file) => file.startsWith(prefix));
  const notes = inFolder.filter(isNote);
  const listed = listedNotes(notes, onDisk, project);
  const wanted = notes.filter((file) => {
    const reason = listed.has(file) && !project.isExcluded(file) ? null : reasonToSkip(file, project, folder);
    if (reason) notices.push({ file, message: `not a lesson, because ${reason}.`, kind: "skipped" });
    return reason === null;
  });
  const files = withConversions(onDisk, wanted, listed, project, notices);
  const isBook =
    listed.size > 0 && (project.tool === "gitbook" || project.tool === "myst" || "book" in project.settings);
  const read = wanted.flatMap((file) => {
    const text = isMarkdown(file) || files.conversions.has(file) ? files.text(file) : null;
    if (text === null) return [];
    const page = readPage(file, text, project, listed.get(file)?.title);
    const isUnlisted =
      isBook &&
      !listed.has(file) &&
      page.tool === project.tool &&
      (project.tool !== "gitbook" || file !== posix.join(project.content, "README.md"));
    const draftReason = page.draftReason ?? (isUnlisted ? "the table of contents does not list it" : null);
    return [{ ...page, draftReason }];
  });
  const doubtsOf = doubtFinder(read, { files, project, prefix, listed });
  const doubted = read.map((page) => ({ ...page, doubts: doubtsOf(page) }));
  const ranks = new Map([...new Set(listed.values())].map((entry, rank) => [entry, rank]));
  const rankOf = ({ file, isIndex }: Page) =>
    ranks.get(listed.get(file)!) ?? (isIndex && posix.dirname(file) === project.content ? -1 : ranks.size);
  const top =
    folder === "" && project.home === "." && project.content !== "." ? `${project.content}/` : prefix;
  const copies = nameCopies(files, top);
  return {
    files,
    project,
    listed,
    /** The folder from which copies keep their paths. It is empty or ends with a slash. */
    top,
    /** All files in the folder to import. */
    inFolder,
    pages: inFolderOrder(doubted, files).sort((a, b) => rankOf(a) - rankOf(b)),
    find: fileFinder(files, project),
    /** The path of a file's copy, in the folder of the import. */
    copyOf: (file: string) => copies.get(file)!,
  };
}

/** The entry of the table of contents for each note that has one. */
function listedNotes(notes: readonly string[], files: Files, project: Project) {
  const find = fileFinder(files, project);
  return new Map(
    tableOfContents(project, files).flatMap((entry) => {
      const pattern =
        entry.address.includes("*") && ignore().add(posix.join("/", project.content, entry.address));
      const matches = pattern
        ? notes.filter((file) => pattern.ignores(file))
        : [find(entry.address, `${project.content}/SUMMARY.md`)];
      return matches.flatMap((file) => (file === null ? [] : [[file, entry] as const]));
    }),
  );
}

function reasonToSkip(file: string, project: Project, folder: string): string | null {
  const { tool, content, home, settings } = project;
  if (file === posix.join(content, "SUMMARY.md")) return "it is the table of contents";
  if (project.isExcluded(file)) return "the settings exclude it";
  if (project.isIgnoredByGit(file)) return "Git ignores it";
  if (folder === "" && home === "." && content !== "." && !file.startsWith(`${content}/`))
    return `the pages are in "${content}"`;
  if (file.endsWith(".excalidraw.md")) return "it is a drawing";
  const collections = [
    "posts",
    "drafts",
    "pages",
    "index.md",
    ...Object.keys(asData(settings["collections"])),
    ...asTexts(settings["collections"]),
  ];
  const hidesUnderscores = tool !== null && ["jekyll", "docusaurus", "quarto", "myst"].includes(tool);
  const isPartial = (name: string) =>
    /^(?:_includes|_layouts|\.gitbook)$/.test(name) ||
    (hidesUnderscores &&
      name.startsWith("_") &&
      !collections.includes(name.slice(1)) &&
      !asTexts(settings["include"]).includes(name));
  const partial = file.slice(folder.length).split("/").find(isPartial);
  return partial ? `"${partial}" holds parts of other pages` : null;
}

/** Copies keep their paths. Notes end in `.md`, no folder is hidden, and names differ in more than their case. */
function nameCopies(files: ConvertedFiles, top: string): ReadonlyMap<string, string> {
  const taken = new Set<string>();
  // Markdown chooses first, so that a notebook does not take the name of an earlier copy.
  const isForeign = (file: string) => files.conversions.has(file) && !isMarkdown(file);
  const paths = [...files.paths].sort((a, b) => +isForeign(a) - +isForeign(b));
  return new Map(
    paths.map((file) => {
      const path = (file.startsWith(top) ? file.slice(top.length) : `shared/${file}`).replace(
        /(?<=^|\/)\./g,
        "",
      );
      const isPage = isMarkdown(file) || files.conversions.has(file);
      const extension = isPage ? ".md" : posix.extname(path) || files.pictureEnding(file);
      const stem = path.slice(0, path.length - posix.extname(path).length);
      const copy = unusedName(stem, (name) => taken.has((name + extension).toLowerCase())) + extension;
      taken.add(copy.toLowerCase());
      return [file, copy];
    }),
  );
}

/** Reads a folder of notes: its pages in their order, and how they refer to each other. */
import { posix } from "node:path";
import ignore from "ignore";
import { unusedName } from "../slugs.ts";
import type { Notice } from "../report.ts";
import type { Files } from "./files.ts";
import { decodeAddress, fileFinder } from "./find-file.ts";
import { headingAnchors, labelsOf, lettersOf } from "./labels.ts";
import { categoryOf, inFolderOrder, tableOfContents } from "./order.ts";
import { isNote, type Page, readPage, stemOf, withoutExtension } from "./page.ts";
import type { Project } from "./project.ts";
import { asData, asText, asTexts, type Data, readYaml } from "./yaml.ts";

export type Site = ReturnType<typeof readSite>;

/** `folder` is the one to import, from the root of the project; empty for the root itself. */
export function readSite(files: Files, project: Project, folder: string, notices: Notice[]) {
  const find = fileFinder(files, project);
  const prefix = folder && `${folder}/`;
  const notes = [...files.paths].filter((file) => isNote(file) && file.startsWith(prefix));
  const listed = new Map(
    tableOfContents(project, files).flatMap((entry) => {
      const pattern =
        entry.address.includes("*") && ignore().add(posix.join("/", project.content, entry.address));
      const matches = pattern
        ? notes.filter((file) => pattern.ignores(file))
        : [find(entry.address, `${project.content}/SUMMARY.md`)];
      return matches.flatMap((file) => (file === null ? [] : [[file, entry] as const]));
    }),
  );
  const isBook =
    listed.size > 0 && (project.tool === "gitbook" || project.tool === "myst" || "book" in project.settings);
  const read = notes.flatMap((file) => {
    const reason = listed.has(file) && !project.isExcluded(file) ? null : reasonToSkip(file, project, folder);
    if (reason) notices.push({ file, message: `not a lesson, because ${reason}.` });
    const text = reason ? null : files.text(file);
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
  const ranks = new Map([...new Set(listed.values())].map((entry, rank) => [entry, rank]));
  const rankOf = ({ file, isIndex }: Page) =>
    ranks.get(listed.get(file)!) ?? (isIndex && posix.dirname(file) === project.content ? -1 : ranks.size);
  const ordered = inFolderOrder(read, files).sort((a, b) => rankOf(a) - rankOf(b));
  const pages: ReadonlyMap<string, Page> = new Map(ordered.map((page) => [page.file, page]));

  const top =
    folder === "" && project.home === "." && project.content !== "." ? `${project.content}/` : prefix;
  const copies = nameCopies(files, top);
  const labelsIn = cached(
    (page: Page) => new Map(labelsOf(page).map((label) => [label.id.toLowerCase(), label])),
  );
  const labels = new Map(ordered.flatMap((page) => (page.draftReason ? [] : [...labelsIn(page)])));
  const anchorsIn = cached(headingAnchors);
  const indexes = new Map(
    ordered
      .filter((page) => page.isIndex && !page.draftReason)
      .map((page) => [posix.dirname(page.file), page]),
  );
  const hasParts = [...listed.values()].some(({ part }) => part !== "");
  let variables: Data | undefined;
  return {
    files,
    project,
    pages,
    find,
    /** The path of a file's copy, in the folder of the import. */
    copyOf: (file: string) => copies.get(file)!,
    labelOf: (name: string, page: Page) =>
      labelsIn(page).get(name.toLowerCase()) ?? labels.get(name.toLowerCase()),
    anchorIn(page: Page, fragment: string) {
      const id = decodeAddress(fragment).replace(/^\^/, "");
      return (
        labelsIn(page).get(id.toLowerCase())?.id ??
        anchorsIn(page).get(id) ??
        anchorsIn(page).get(lettersOf(id)) ??
        id
      );
    },
    /** The title of the section or the folder that a page is in; empty if it is in neither. */
    partOf({ file }: Page): string {
      if (hasParts && listed.has(file)) return listed.get(file)!.part;
      const [name = "", ...rest] = file.slice(top.length).split("/");
      if (rest.length === 0) return "";
      return (
        asText(categoryOf(top + name, files)["label"]) ||
        (indexes.get(top + name)?.title ?? name.replace(/[-_]+/g, " ").trim())
      );
    },
    liquidVariables: () => (variables ??= liquidVariables(ordered, files, project)),
  };
}

function cached<Value>(compute: (page: Page) => Value): (page: Page) => Value {
  const values = new Map<Page, Value>();
  return (page) => values.get(page) ?? values.set(page, compute(page)).get(page)!;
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
function nameCopies(files: Files, top: string): ReadonlyMap<string, string> {
  const taken = new Set<string>();
  return new Map(
    [...files.paths].map((file) => {
      const path = (file.startsWith(top) ? file.slice(top.length) : `shared/${file}`).replace(
        /(?<=^|\/)\./g,
        "",
      );
      const extension = isNote(file) ? ".md" : posix.extname(path);
      const stem = path.slice(0, path.length - posix.extname(path).length);
      const copy = unusedName(stem, (name) => taken.has((name + extension).toLowerCase())) + extension;
      taken.add(copy.toLowerCase());
      return [file, copy];
    }),
  );
}

/** Jekyll's variable `site`, without the drafts. */
function liquidVariables(pages: readonly Page[], files: Files, { settings, home }: Project): Data {
  const lists = new Map<string, Data[]>();
  for (const { file, data, title } of pages.filter(({ draftReason }) => !draftReason)) {
    const name = /(?:^|\/)_([^/]+)\//.exec(file)?.[1] ?? "pages";
    if (!lists.has(name)) lists.set(name, []);
    lists.get(name)!.push({
      date: /^\d+-\d+-\d+/.exec(stemOf(file))?.[0],
      ...data,
      title,
      url: `/${withoutExtension(file)}`,
    });
  }
  const tables = [...files.paths].filter(
    (file) => posix.dirname(file) === posix.join(home, "_data") && /\.(?:ya?ml|json)$/.test(file),
  );
  const data = Object.fromEntries(
    tables.map((file) => [posix.parse(file).name, readYaml(files.text(file) ?? "").data]),
  );
  const collections = [...lists]
    .filter(([label]) => label !== "pages")
    .map(([label, docs]) => ({ label, docs }));
  return { ...settings, ...Object.fromEntries(lists), collections, data, baseurl: "", url: "" };
}

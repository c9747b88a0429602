/** The pages of the notes as they will be published, and how they refer to each other. */
import { posix } from "node:path";
import { once } from "@lightcone/base";
import { silentCollections } from "../privacy/settings-doubts.ts";
import type { Files } from "./files.ts";
import { decodeAddress } from "./find-file.ts";
import { headingAnchors, labelsOf, lettersOf } from "./labels.ts";
import type { Notes } from "./notes.ts";
import { categoryOf } from "./order.ts";
import { type Page, stemOf, withoutExtension } from "./page.ts";
import type { Project } from "./project.ts";
import { asText, type Data, readYaml } from "./yaml.ts";

export type Site = ReturnType<typeof siteOf>;

/** A page with doubts becomes a draft, unless it `staysPublic`. */
export function siteOf(notes: Notes, staysPublic: (page: Page) => boolean) {
  const { files, project, listed, find, copyOf } = notes;
  const ordered = notes.pages.map((page) =>
    page.draftReason !== null || staysPublic(page) ? page : { ...page, draftReason: page.doubts[0] ?? null },
  );
  const pages: ReadonlyMap<string, Page> = new Map(ordered.map((page) => [page.file, page]));
  const top = sharedFolder([...pages.keys()], notes.top);
  const labelsIn = once(
    (page: Page) => new Map(labelsOf(page).map((label) => [label.id.toLowerCase(), label])),
  );
  const labels = new Map(ordered.flatMap((page) => (page.draftReason ? [] : [...labelsIn(page)])));
  const anchorsIn = once(headingAnchors);
  const indexes = new Map(
    ordered
      .filter((page) => page.isIndex && !page.draftReason)
      .map((page) => [posix.dirname(page.file), page]),
  );
  const hasParts = [...listed.values()].some(({ part }) => part !== "");
  const silent = silentCollections(project.settings).map((label) => `/_${label}/`);
  const isInLists = ({ file, draftReason, doubts }: Page) =>
    draftReason === null ||
    (draftReason === doubts[0] &&
      doubts.length === 1 &&
      silent.some((folder) => `/${file}`.includes(folder)));
  let variables: Data | undefined;
  return {
    files,
    project,
    pages,
    find,
    copyOf,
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
    liquidVariables: () => (variables ??= liquidVariables(ordered.filter(isInLists), files, project)),
  };
}

/** A folder such as `input/` that only surrounds the real folders of the notes is not a part of the course. */
function sharedFolder(files: readonly string[], top: string): string {
  const [name] = files[0]?.slice(top.length).split("/") ?? [];
  const folder = `${top}${name}/`;
  const surrounds =
    files.every((file) => file.startsWith(folder)) && files.some((file) => file.includes("/", folder.length));
  return surrounds ? sharedFolder(files, folder) : top;
}

/** Jekyll's variable `site`. */
function liquidVariables(pages: readonly Page[], files: Files, { settings, home }: Project): Data {
  const lists = new Map<string, Data[]>();
  for (const { file, data, title } of pages) {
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
  return {
    ...settings,
    ...Object.fromEntries(lists),
    collections,
    data,
    baseurl: "",
    url: "",
    time: new Date().toISOString(),
  };
}

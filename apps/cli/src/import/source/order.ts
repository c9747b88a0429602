/** The order of the pages: that of the table of contents, or else that of their positions and names. */
import { posix } from "node:path";
import { rstBlocks } from "../formats/rst.ts";
import type { Files } from "./files.ts";
import type { Page } from "./page.ts";
import type { Project } from "./project.ts";
import { asData, asText, type Data, readYaml } from "./yaml.ts";

type Entry = { readonly address: string; readonly title: string; readonly part: string };

export function tableOfContents({ tool, settings, home, content }: Project, files: Files): Entry[] {
  const summary = files.text(posix.join(content, "SUMMARY.md"));
  if (summary !== null) return summaryEntries(summary);
  if (tool === "mkdocs") return navEntries(settings["nav"] ?? settings["pages"], "", "");
  if (tool === "quarto" || tool === "myst") return treeEntries(settings, "", "");
  const ofSphinx = tool === null ? toctreeEntries(files) : [];
  if (ofSphinx.length > 0) return ofSphinx;
  const sidebars = ["js", "ts", "json"]
    .map((type) => files.text(posix.join(home, `sidebars.${type}`)) ?? "")
    .join("");
  const ids = sidebars
    .replace(/\/\*[^]*?\*\/|\/\/.*/g, "")
    .matchAll(/(?:[[,]|\bid"?:)\s*["']([^"'\n]+)["'](?!:)/g);
  return [...ids].map(([, address]) => ({ address: address!, title: "", part: "" }));
}

/** Sphinx has a `toctree` in each page that has pages below it. */
function toctreeEntries(files: Files): Entry[] {
  const pages = [...files.paths].filter((file) => file.endsWith(".rst"));
  const childrenOf = (file: string) =>
    [...(files.quietText(file) ?? "").matchAll(rstBlocks(" +toctree::"))]
      .flatMap(([, , body]) => body!.match(/(?<=^\s+)[^\s:].*/gm) ?? [])
      .map((line) => posix.join(posix.dirname(file), /<(.+)>/.exec(line)?.[1] ?? line.trim()))
      .map((path) => (files.paths.has(`${path}.rst`) ? `${path}.rst` : path));
  const children = new Map(pages.map((file) => [file, childrenOf(file)]));
  const below = new Set([...children.values()].flat());
  const ordered = new Set<string>();
  function visit(file: string) {
    if (ordered.has(file) || file.includes("*")) return;
    ordered.add(file);
    children.get(file)?.forEach(visit);
  }
  pages.filter((file) => !below.has(file) && children.get(file)!.length > 0).forEach(visit);
  return [...ordered].map((file) => ({ address: `/${file}`, title: "", part: "" }));
}

function summaryEntries(text: string): Entry[] {
  const lines = [
    ...text
      .replace(/<!--[^]*?-->/g, "")
      .matchAll(/^##+ +([^<\n]+)|^([ \t]*)(?:[-*+]|\d+\.)? *\[(.*)\]\(<?(.+?)>?(?: ".*")?\)/gm),
  ];
  let section = "";
  let chapter = "";
  return lines.flatMap(([, heading, indent, words = "", address = ""], at) => {
    const title = words.replace(/\\(?=\W|_)/g, "");
    if (heading) section = heading.trim();
    else if (!indent) chapter = lines[at + 1]?.[2] ? title : "";
    return heading ? [] : [{ address, title, part: section || chapter }];
  });
}

function navEntries(nav: unknown, title: string, part: string): Entry[] {
  if (typeof nav === "string") return [{ address: nav, title, part }];
  if (Array.isArray(nav)) return nav.flatMap((each) => navEntries(each, "", part || title));
  return Object.entries(asData(nav)).flatMap(([name, each]) => navEntries(each, name, part));
}

const treeKeys =
  /^(?:project|toc|book|website|navbar|left|right|menu|sidebar|contents|parts?|chapters|appendices|sections|children|subtrees|entries|root|file|href|glob|pattern)$/;

function treeEntries(tree: unknown, title: string, part: string): Entry[] {
  if (typeof tree === "string") return [{ address: tree, title, part }];
  if (Array.isArray(tree))
    return tree.flatMap((each) => {
      const name =
        ["caption", "part", "section", "title", "text"]
          .map((key) => asText(asData(each)[key]))
          .find(Boolean) ?? "";
      const isGroup = Object.values(asData(each)).some(Array.isArray);
      return treeEntries(each, name, part || (isGroup ? name.replace(/\.qmd$/, "") : ""));
    });
  return Object.entries(asData(tree)).flatMap(([key, each]) =>
    treeKeys.test(key) ? treeEntries(each, title, part) : [],
  );
}

/** The label and the position that Docusaurus gives a folder. */
export const categoryOf = (folder: string, files: Files): Data =>
  readYaml(files.text(`${folder}/_category_.json`) ?? files.text(`${folder}/_category_.yml`) ?? "").data;

/** In each folder, the index comes first, then pages with a position, then the others by name, with 2 before 10. */
export function inFolderOrder(pages: readonly Page[], files: Files): Page[] {
  const { compare } = new Intl.Collator("en", { numeric: true });
  const indexes = new Map(
    pages.filter(({ isIndex }) => isIndex).map((page) => [posix.dirname(page.file), page.data]),
  );
  const positionOf = (data: Data) =>
    ["position", "sidebar_position", "nav_order", "order", "weight"]
      .map((key) => parseFloat(asText(data[key])))
      .find(Number.isFinite) ?? Infinity;
  const keyed = pages.map((page) => ({
    page,
    steps: page.file.split("/").map((name, at, names) => {
      const path = names.slice(0, at + 1).join("/");
      if (path !== page.file)
        return { name, date: "", position: positionOf({ ...indexes.get(path), ...categoryOf(path, files) }) };
      const date = page.tool === "jekyll" && /(?:^|\/)_/.test(path) ? asText(page.data["date"]) : "";
      return {
        name: posix.parse(name).name,
        date,
        position: page.isIndex ? -Infinity : positionOf(page.data),
      };
    }),
  }));
  keyed.sort((first, second) => {
    for (const [at, a] of first.steps.entries()) {
      const b = second.steps[at];
      const order = b ? compare(a.date, b.date) || a.position - b.position || compare(a.name, b.name) : 1;
      if (order !== 0) return order;
    }
    return first.steps.length - second.steps.length;
  });
  return keyed.map(({ page }) => page);
}

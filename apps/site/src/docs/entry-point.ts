/** The page of an entry point. Its items are HTML texts, because thousands of elements would slow down every export. */
import type { Heading } from "@lightcone/mdx";
import { markdownHtml } from "@lightcone/mdx/compile";
import { address } from "../address.ts";
import { cellsOf } from "./examples.ts";
import type { EntryPoint, Item, Member } from "@lightcone/site-builder/reference";
import { inRepository } from "../this-repository.ts";

export type Block =
  /** `html` is the content of the element. It is not sanitized, so the text must be trusted. */
  | { readonly kind: "element"; readonly tag: string; readonly id?: string; readonly html: string }
  | { readonly kind: "cell"; readonly id: string; readonly source: string };

const sections = { function: "Functions", class: "Classes", constant: "Constants", type: "Types" } as const;

export const titleOf = ({ module }: EntryPoint): string => module ?? "show and console";

/** The first sentence of a comment, as plain text. */
export const summaryOf = (comment: string): string =>
  (/^[^]*?(?:(?<!\bal|\b[A-Z]|\bvs)\.(?=\s|$)|(?=\n\n))/.exec(comment)?.[0] ?? comment)
    .replaceAll("`", "")
    .replace(/\s+/g, " ");

export function pageOf(
  own: EntryPoint,
  all: readonly EntryPoint[],
): { headings: Heading[]; blocks: Block[] } {
  const known = [...all.filter(({ slug }) => slug === "simulation"), own].flatMap(({ slug, items }) =>
    items.map(({ name }) => [name, `${slug}/#${name}`] as const),
  );
  const places = new Map(known);
  const headings: Heading[] = [];
  const blocks: Block[] = [{ kind: "element", tag: "div", html: commentHtml(own.comment, places, []) }];
  const listed: Block[] = [];
  for (const [kind, text] of Object.entries(sections)) {
    const items = own.items
      .filter((item) => item.kind === kind)
      .sort((a, b) => a.name.localeCompare(b.name, "en"));
    if (items.length === 0) continue;
    const id = `all-${text.toLowerCase()}`;
    const names = items.map(({ name }) => `<a href="#${name}">${name}</a>`).join(" ");
    blocks.push({ kind: "element", tag: "div", html: `<p class="api-names"><b>${text}</b> ${names}</p>` });
    headings.push({ depth: 2, id, text });
    if (kind === "function")
      headings.push(...items.map(({ name }) => ({ depth: 3, id: name, text: name }) as const));
    listed.push({ kind: "element", tag: "h2", id, html: text });
    for (const item of items)
      listed.push(
        { kind: "element", tag: "section", id: item.name, html: itemHtml(item, places) },
        ...cellsOf(item),
      );
  }
  return { headings, blocks: [...blocks, ...listed] };
}

/** The addresses of names, below `/docs/`. */
type Places = ReadonlyMap<string, string>;

function itemHtml(item: Item, places: Places): string {
  const { name, file, line, members } = item;
  const url = file === "" ? null : inRepository(file);
  const source = url === null ? "" : `<a href="${url}#L${line}" aria-label="Source of ${name}">Source</a>`;
  const head = `<div class="api-head"><h3><a href="#${name}">${name}</a></h3>${source}</div>`;
  const own = [
    name,
    ...members.map((member) => member.name),
    ...(item.signature.match(/\w+(?=\??:)/g) ?? []),
  ];
  const rows = members.map((member) => memberHtml(item, member, commentHtml(member.comment, places, own)));
  return [
    head,
    `<pre class="docs-code"><code>${codeHtml(item.signature, item)}</code></pre>`,
    commentHtml(item.comment, places, own),
    rows.length === 0 ? "" : `<dl class="api-members">${rows.join("")}</dl>`,
  ].join("");
}

function memberHtml(item: Item, { name, type, isOptional, preset }: Member, comment: string): string {
  const id = `${item.name}.${name}`;
  const rest = `${isOptional ? "?" : ""}: ${codeHtml(type, item)}${preset === null ? "" : ` = ${escaped(preset)}`}`;
  return `<div id="${id}"><dt><code><a href="#${id}">${name}</a>${rest}</code></dt><dd>${comment}</dd></div>`;
}

const codeHtml = (code: string, { links }: Item): string =>
  escaped(code).replace(/\/\*\*[^]*?\*\/|\/\/.*|"[^"\n]*"|\b[A-Z]\w+/g, (word) => {
    if (word.startsWith("/")) return `<span class="api-note">${word}</span>`;
    return Object.hasOwn(links, word) ? link(links[word]!, word) : word;
  });

/** A name in backticks becomes a link, unless it is one of the item's `own` words. */
function commentHtml(text: string, places: Places, own: readonly string[]): string {
  // In the header of a protocol, these labels begin lines without an empty one before them.
  const comment = text.replace(/\n(?=(?:Papers?|Sources?|Left out|Departs from[^:\n]*|Note):)/g, "\n\n");
  // Most comments are one paragraph with some code. The Markdown parser would need seconds for all of them.
  const isPlain = !/\n\n|^\s*(?:[-|#]|\d+\. )|\*\*|\]\(|https?:/m.test(comment);
  const html = isPlain
    ? comment && `<p>${escaped(comment).replace(/`([^`]+)`/g, "<code>$1</code>")}</p>`
    : markdownHtml(comment);
  return html.replace(/<code>(\w+)<\/code>/g, (code, name: string) =>
    places.has(name) && !own.includes(name) ? link(places.get(name)!, code) : code,
  );
}

const link = (place: string, html: string) => `<a href="${address(`/docs/${place}`)}">${html}</a>`;

const escaped = (text: string) =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");

/** The public facts about a work, in the same form for BibTeX and CSL JSON. No other field of an entry is ever read. */
import { authorsInShort, type Work } from "./bibliography.ts";
import type { LessonProblem, Position } from "../model/ir.ts";
import { readLabel } from "../text/labels.ts";

export type Words = Pick<LessonProblem, "message" | "hint">;

/** An organization has only `family`. */
export type Name = { readonly given?: string; readonly family: string; readonly suffix?: string };

/** A missing text is empty. Texts may have the tags of CSL, and the title may have formulas. */
export type Publication = {
  readonly authors: readonly Name[];
  readonly editors: readonly Name[];
  readonly title: string;
  /** The journal, the proceedings, or else the publisher. */
  readonly venue: string;
  readonly volume: string;
  readonly issue: string;
  /** Any text with the year in it. */
  readonly date: string;
  readonly doi: string;
  readonly url: string;
};

/** An entry of an exported file. */
export type Entry = {
  readonly id: string;
  readonly file: string;
  position(): Position;
  /** Equal for two entries that are copies of each other. */
  content(): string;
  /** Converts the entry. This is slow, so only cited entries are converted. */
  read(): EntryReading;
};

export type EntryReading =
  | { readonly publication: Publication; readonly remarks: readonly Words[] }
  | { readonly mistake: Words };

export type ExportedFile = {
  readonly entries: readonly Entry[];
  readonly warnings: readonly LessonProblem[];
};

export type WorkReading =
  | { readonly work: Work; readonly remarks: readonly Words[] }
  | { readonly mistake: Words };

/** A paper in physics may have thousands of authors. */
const mostNames = 30;
const others = "others";

export function workOf(entry: Entry): WorkReading {
  const reading = entry.read();
  if ("mistake" in reading) return reading;
  const { publication } = reading;
  const mistake = mistakeIn(publication);
  if (mistake !== null) return { mistake };
  const title = readLabel(plain(publication.title), { maxSize: 20 });
  const isEdited = publication.authors.length === 0 && publication.editors.length > 0;
  const all = isEdited ? publication.editors : publication.authors;
  const names = all.length > mostNames ? [...all.slice(0, mostNames), { family: others }] : all;
  const cited = citedNames(names.map(({ family }) => plain(family)));
  const year = Number(/(?<!\d)\d{4}(?!\d)/.exec(publication.date)?.[0] ?? 0);
  const { link, remarks } = linkOf(publication);
  const work: Work = {
    id: entry.id,
    authors: names.map(fullName),
    ...(isEdited && { isEdited }),
    title: title.text,
    ...(title.html !== undefined && { titleHtml: title.html }),
    venue: venueOf(publication),
    year,
    link,
    ...cited,
    by: cited.by || shortTitle(title.text),
    when: year === 0 ? "n.d." : String(year),
  };
  return { work, remarks: [...reading.remarks, ...remarks] };
}

function mistakeIn(publication: Publication): Words | null {
  if (plain(publication.title) === "") return { message: "has no title", hint: "Add its `title`." };
  if (!JSON.stringify(publication).includes("\uFFFD")) return null;
  return {
    message: "has a damaged character",
    hint: "Replace the character `\uFFFD`.",
  };
}

const fullName = ({ given = "", family, suffix }: Name) =>
  plain(`${given} ${family}${suffix ? `, ${suffix}` : ""}`);

const citedNames = (families: readonly string[]) =>
  authorsInShort(families.length > 1 && families.at(-1) === others ? [families[0]!, others] : families);

/** A work without authors is cited by the first words of its title. */
function shortTitle(title: string): string {
  const words = title.split(" ");
  return words.length > 5 ? `${words.slice(0, 4).join(" ")}…` : title;
}

function venueOf({ venue, volume, issue }: Publication): string {
  const numbers = volume && issue ? `${volume}(${issue})` : volume || issue;
  // Zotero gives a preprint the publisher "arXiv" and the number "arXiv:1010.6165".
  const whole = numbers.startsWith(`${venue}:`) ? numbers : `${venue} ${numbers}`;
  // "RFC 9293" makes sense without a venue, but "12(3)" does not.
  return venue === "" && !/\p{L}/u.test(numbers) ? "" : readLabel(plain(whole)).text;
}

function linkOf({ doi, url }: Publication): { link: string | null; remarks: Words[] } {
  const remarks: Words[] = [];
  const name = /^(?:https?:\/\/(?:dx\.)?doi\.org\/|doi:\s*)?(10\.\d{4,}(?:\.\d+)*\/\S+)$/i.exec(doi)?.[1];
  if (name !== undefined)
    return { link: `https://doi.org/${name.replace(/[#?<>"\\]/g, encodeURIComponent)}`, remarks };
  if (doi !== "")
    remarks.push({ message: "has a DOI that is not valid", hint: "Correct it: a DOI begins with `10.`." });
  const complete = url.replace(/^(?=www\.)/, "https://");
  const address = URL.canParse(complete) ? new URL(complete) : null;
  if (address && /^https?:$/.test(address.protocol) && address.username + address.password === "")
    return { link: address.href, remarks };
  if (url !== "")
    remarks.push({
      message: "gets no link, because its URL is not a public address on the web",
      hint: "Write an address with https:// and without a password, or remove it.",
    });
  return { link: null, remarks };
}

const raised = (digits: string) => digits.replace(/\d/g, (digit) => "⁰¹²³⁴⁵⁶⁷⁸⁹"[Number(digit)]!);

const entities: Readonly<Record<string, string>> = {
  "&amp;": "&",
  "&lt;": "<",
  "&gt;": ">",
  "&quot;": '"',
  "&nbsp;": " ",
};

/** Removes the tags that CSL has for italics and the like, and the entities that publishers leave. Other angle brackets are text. */
const plain = (text: string) =>
  withoutPairedTags(text.replace(/<sup>(\d+)<\/sup>/g, (_, digits: string) => raised(digits)))
    .replace(/[ıȷ](?=\p{M})/gu, (dotless) => (dotless === "ı" ? "i" : "j")) // LaTeX removes the dot below an accent
    .replace(/&(?:amp|lt|gt|quot|nbsp);/g, (entity) => entities[entity]!)
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim()
    .normalize();

function withoutPairedTags(text: string): string {
  const tags = /<(\/?)(i|b|em|sc|scp|su[bp]|code|span|a)(?: (?:class|style|href)="[^"<>]*")?>/g;
  const open: Record<string, number[]> = {};
  const paired = new Set<number>();
  for (const { 1: slash, 2: name, index } of text.matchAll(tags)) {
    const starts = (open[name!] ??= []);
    if (slash === "") starts.push(index);
    else if (starts.length > 0) paired.add(starts.pop()!).add(index);
  }
  return text.replace(tags, (tag, _slash, _name, index: number) => (paired.has(index) ? "" : tag));
}

/** Reads `bibliography.bib`, in BibTeX or BibLaTeX. */
import { type Creator, type Entry as Parsed, parse } from "@retorquere/bibtex-parser";
import { asWarning } from "../diagnostics/problem.ts";
import { readLabel } from "../text/labels.ts";
import { type Block, bibtexBlocks, type Value } from "./bibtex-blocks.ts";
import type { EntryReading, ExportedFile, Name, Words } from "./publication.ts";
import { textOfCommand, withPlainCommands, withQuotes } from "./bibtex-text.ts";

/** The first of these fields that an entry has is its venue. */
const venues = [
  "journal",
  "journaltitle",
  "booktitle",
  "eventtitle",
  "school",
  "institution",
  "publisher",
  "organization",
  "howpublished",
];

/** The parser gets only these fields, so a mistake in an abstract or a note does not matter. */
const parsedFields = ["author", "editor", "title", "subtitle", "volume", "number", "year", "date", ...venues];

/** The parser takes more than linear time for long and deeply nested texts. */
const longestField = 5_000;
const deepestBraces = 10;

export function readBibtex(text: string, file: string): ExportedFile {
  const blocks = bibtexBlocks(text);
  const byKey = new Map(blocks.toReversed().map((block) => [block.key.toLowerCase(), block]));
  const entries = blocks
    .filter(({ key }) => key !== "")
    .map((block) => ({
      id: block.key,
      file,
      position: () => ({ line: block.line, column: 1 }),
      content: () => parsedFields.map((name) => block.fields.get(name)).join(),
      read: () => readEntry(block, byKey),
    }));
  const warnings = blocks.flatMap(({ key, line, mistake }) => {
    if (mistake === undefined) return [];
    const message = `${key === "" ? "this entry" : `the entry \`${key}\``} ${mistake.message}`;
    return asWarning({ file, line, column: 1, message, hint: mistake.hint });
  });
  if (blocks.length === 0 && /^[^%\s]/m.test(text) && !text.includes("@")) {
    const hint = "Export your works as BibTeX or BibLaTeX. Each entry begins like `@article{key,`.";
    warnings.push(asWarning({ file, line: 1, column: 1, message: "this file has no entries", hint }));
  }
  return { entries, warnings };
}

function readEntry(block: Block, byKey: ReadonlyMap<string, Block>): EntryReading {
  if (block.mistake !== undefined) return { mistake: block.mistake };
  const remarks: Words[] = [];
  const crossref = verbatim(block, "crossref");
  const parent = crossref === "" ? undefined : byKey.get(crossref.toLowerCase());
  if (crossref !== "" && (parent === undefined || parent.mistake !== undefined))
    remarks.push({
      message: `inherits nothing from \`${crossref}\`, which is missing or broken`,
      hint: "Add or correct that entry, or remove `crossref`.",
    });

  const formulas: string[] = [];
  const fields = convert(block, parent, formulas, remarks);
  if (fields === null)
    return {
      mistake: {
        message: "has LaTeX that cannot be read",
        hint: `Check its braces and commands. A field may have ${longestField} characters, and ${deepestBraces} levels of braces.`,
      },
    };
  const text = (name: string) =>
    withQuotes([fields[name] ?? []].flat().join(" and ")).replace(
      /\uE001(\d+)\uE001/g,
      (_, place: string) => formulas[Number(place)] ?? "",
    );
  const isAddress = (name: string) => /^(?:<a |https?:)/.test(text(name));
  const publication = {
    authors: (fields.author ?? []).map(nameOf),
    editors: (fields.editor ?? []).map(nameOf),
    title: [text("title"), text("subtitle")].filter(Boolean).join(": "),
    venue: text(venues.find((name) => text(name) !== "" && !isAddress(name)) ?? ""),
    volume: text("volume"),
    issue: text("number"),
    date: `${text("year")} ${text("date")}`,
    doi: verbatim(block, "doi"),
    url: urlOf(block),
  };
  return { publication, remarks: [...new Map(remarks.map((remark) => [remark.message, remark])).values()] };
}

/** The fields of an entry in Unicode, with those that it inherits; null if the parser fails. */
function convert(
  block: Block,
  parent: Block | undefined,
  formulas: string[],
  remarks: Words[],
): Parsed["fields"] | null {
  try {
    const source = [
      `@${block.type}{work, crossref = {parent}, ${fieldsOf(block, formulas)}}`,
      parent === undefined ? "" : `@${parent.type}{parent, ${fieldsOf(parent, formulas)}}`,
    ].join("\n");
    const { entries, errors } = parse(source, {
      sentenceCase: false,
      caseProtection: false,
      unsupported(_, tex) {
        remarks.push({ message: `has the unknown command \`${tex}\``, hint: "Replace it by its text." });
        return textOfCommand(tex, source);
      },
    });
    for (const { error } of errors) {
      const name = /^Unresolved @string reference "(.*)"/.exec(error)?.[1];
      if (name !== undefined)
        remarks.push({
          message: `uses the unknown abbreviation \`${name}\``,
          hint: `Define it above the entry: \`@string{${name} = {...}}\`.`,
        });
      else if (error.includes("-part name"))
        remarks.push({ message: "has a name with too many commas", hint: "Write `and` between names." });
      else return null;
    }
    return entries.find(({ key }) => key === "work")?.fields ?? null;
  } catch {
    return null;
  }
}

const isDelimited = (part: string) => /^["{]/.test(part);

/** @throws {RangeError} if a field is too long or too deep for the parser. */
function fieldsOf({ fields }: Block, formulas: string[]): string {
  const written = parsedFields.flatMap((name) => {
    const value = fields.get(name);
    if (value === undefined) return [];
    const isNames = name === "author" || name === "editor";
    const parts = value.map((part) => {
      if (!isDelimited(part)) return part;
      const tex = part
        .slice(1, -1)
        .replace(/(\\[a-zA-Z]+)\\\s/g, "$1{} ") // a command would swallow an ordinary space
        .replace(/(?:(?<!\\)\\)?[\s\p{Cc}]+/gu, " ");
      return `{${withPlainCommands(isNames ? firstNames(tex) : withoutFormulas(tex, formulas))}}`;
    });
    const tex = parts.join(" # ");
    if (tex.length > longestField || depthOf(tex) > deepestBraces + 1) throw new RangeError(name);
    return `${name} = ${tex}`;
  });
  return written.join(", ");
}

/** Cuts off a list of names that is longer than any page shows. */
function firstNames(tex: string): string {
  const end = tex.length > longestField / 2 ? tex.lastIndexOf(" and ", longestField / 2) : -1;
  return end < 0 ? tex : `${tex.slice(0, end)} and others`;
}

function depthOf(tex: string): number {
  let depth = 0;
  let deepest = 0;
  for (const [brace] of tex.matchAll(/(?<!\\)[{}]/g)) {
    depth += brace === "{" ? 1 : -1;
    deepest = Math.max(deepest, depth);
  }
  return deepest;
}

const commands: Readonly<Record<string, string>> = {
  "<": "{\\textless}",
  ">": "{\\textgreater}",
  "|": "{\\textbar}",
};

/**
 * Moves the formulas that KaTeX can typeset to a list, and leaves their numbers. Also escapes the signs that people forget to escape:
 * in LaTeX, `%` would hide the rest of a title, and `<` would become `¡`.
 */
function withoutFormulas(tex: string, formulas: string[]): string {
  const marks = /\\\((.{1,500}?)\\\)|\\url\{[^{}]*\}|\\.|\$(?!\d+\s)((?:\\.|[^$\\]){1,500})\$|[$%#&_<>|]/g;
  return tex.replace(marks, (whole, inParentheses?: string, inDollars = inParentheses) => {
    if (inDollars === undefined) return whole.length === 1 ? (commands[whole] ?? `\\${whole}`) : whole;
    const formula = `\\(${inDollars.replace(/\\mbox\b/g, "\\text")}\\)`;
    return readLabel(formula).mistakes.length > 0 ? whole : `\uE001${formulas.push(formula) - 1}\uE001`;
  });
}

function nameOf({ name, firstName = "", prefix, lastName, suffix = "" }: Creator): Name {
  // The parser takes the last word of `Guy L. Steele Jr.` for the family name.
  const [, given, family] = /^[JS]r\.?$|^I{2,3}$/.test(lastName ?? "")
    ? (/^(.*) (\S+)$/.exec(firstName) ?? [])
    : [];
  if (given !== undefined) return { given, family: family!, suffix: lastName! };
  return { given: firstName, family: name ?? [prefix, lastName].filter(Boolean).join(" "), suffix };
}

const contentOf = (value: Value) =>
  value.map((part) => (isDelimited(part) ? part.slice(1, -1) : part)).join("");

/** A field that is not LaTeX. Many programs escape it anyway, such as `10.1007/3-540-45748-8\_24`. */
const verbatim = ({ fields }: Block, name: string) =>
  contentOf(fields.get(name) ?? [])
    .replace(/\\url\b|\\(?=[_%#&~$])|[{}]/g, "")
    .trim();

function urlOf(block: Block): string {
  const isOnArxiv = /^arxiv$/i.test(verbatim(block, "eprinttype") || verbatim(block, "archiveprefix"));
  const eprint = isOnArxiv ? verbatim(block, "eprint") : "";
  return (
    verbatim(block, "url") ||
    addressIn(block, "howpublished") ||
    (eprint && `https://arxiv.org/abs/${eprint}`) ||
    addressIn(block, "ee") ||
    addressIn(block, "note")
  );
}

/** A note may be private, so an address among its words counts only in `\url` or `\href`, or after "Available at". */
function addressIn(block: Block, name: string): string {
  const written = contentOf(block.fields.get(name) ?? []).replace(/\\(?=[_%#&~$])|\{\}/g, "");
  const marked = /\\(?:url|href)\s*\{\s*((?:https?:\/\/|www\.)[^\s{}]+)\s*\}/.exec(written)?.[1];
  const bare =
    name === "note" ? /^(?:(?:available|online|at|from|url):?\s+)*(https?:\/\/\S+)/i : /(https?:\/\/\S+)/;
  return marked ?? bare.exec(verbatim(block, name))?.[1]!.replace(/[.,;]$/, "") ?? "";
}

/** Reads CSL JSON, a list of works as Zotero exports it. */
import { isRecord } from "@lightcone/base";
import { parseTree } from "jsonc-parser";
import { z } from "zod";
import { syntaxProblem } from "../diagnostics/json.ts";
import { asWarning, type Loaded } from "../diagnostics/problem.ts";
import type { LessonProblem, Position } from "../model/ir.ts";
import type { Entry, EntryReading, ExportedFile, Name } from "./publication.ts";

/** Programs write numbers in place of texts, and Crossref writes a title as a list. */
const text = z
  .union([z.string(), z.number(), z.array(z.string())])
  .nullish()
  .transform((value) => String([value].flat()[0] ?? "").trim());

/** A key that only fills a gap never makes its entry unusable. */
const fallback = text.catch("");

const names = z
  .array(
    z
      .object({
        literal: text,
        name: text,
        given: text,
        family: text,
        suffix: text,
        "dropping-particle": text,
        "non-dropping-particle": text,
      })
      .transform((name): Name => ({
        given: name.family && `${name.given} ${name["dropping-particle"]}`,
        family:
          withParticle(name["non-dropping-particle"], name.family) || name.literal || name.name || name.given,
        suffix: name.suffix,
      })),
  )
  .nullish()
  .transform((list) => (list ?? []).filter(({ family }) => family !== ""));

/** "van Steen", but "d'Alembert". */
const withParticle = (particle: string, family: string) =>
  particle + (/[^'’-]$/.test(particle) ? " " : "") + family;

const date = z.union([
  z
    .object({ "date-parts": z.array(z.array(text)).optional(), raw: text, literal: text })
    .transform((issued) => issued["date-parts"]?.[0]?.[0] || issued.raw || issued.literal),
  text,
]);

/** All other keys are dropped, among them `abstract` and `note`. */
const item = z.object({
  author: names,
  editor: names,
  title: text,
  "container-title": text,
  "event-title": text,
  publisher: text,
  "container-title-short": fallback,
  journalAbbreviation: fallback,
  event: fallback,
  authority: fallback,
  "collection-title": fallback,
  number: fallback,
  "collection-number": fallback,
  volume: text,
  issue: text,
  issued: date,
  DOI: text,
  URL: text,
});

export function readCsl(json: string, file: string): Loaded<ExportedFile> {
  const problem = syntaxProblem(json, file);
  if (problem !== null) return { ok: false, problems: [problem] };
  const items: unknown = JSON.parse(json);
  if (!Array.isArray(items)) {
    const words = {
      message: "CSL JSON must be a list of works",
      hint: "In Zotero, export with the format CSL JSON.",
    };
    return { ok: false, problems: [{ file, line: 1, column: 1, ...words }] };
  }
  let positions: Position[] | undefined;
  const entries: Entry[] = [];
  const warnings: LessonProblem[] = [];
  items.forEach((value: unknown, place) => {
    const position = () => (positions ??= positionsIn(json))[place]!;
    const read = () => readItem(value);
    const ids = idsOf(value);
    for (const id of ids) entries.push({ id, file, position, read, content: () => JSON.stringify(read()) });
    const reading =
      ids.length === 0 ? { mistake: { message: "has no id", hint: 'Add its `"id"`.' } } : read();
    if (!("mistake" in reading)) return;
    const { message, hint } = reading.mistake;
    const subject = ids.length === 0 ? "this entry" : `the entry \`${ids[0]}\``;
    warnings.push(asWarning({ file, ...position(), message: `${subject} ${message}`, hint }));
  });
  return { ok: true, value: { entries, warnings } };
}

/** Zotero's id is an address, so a work can also be cited by its citation key. */
function idsOf(value: unknown): string[] {
  const ids = isRecord(value) ? [value["id"], value["citation-key"]] : [];
  return [
    ...new Set(
      ids.filter((id) => typeof id === "number" || (typeof id === "string" && id !== "")).map(String),
    ),
  ];
}

const forms: Readonly<Record<string, string>> = {
  author: '[{ "given": "Leslie", "family": "Lamport" }]',
  editor: '[{ "given": "Leslie", "family": "Lamport" }]',
  issued: '{ "date-parts": [[1978]] }',
};

function readItem(value: unknown): EntryReading {
  const { data, error } = item.safeParse(value);
  if (data === undefined) {
    const key = String(error.issues[0]!.path[0]);
    const hint = `Write \`"${key}": ${forms[key] ?? '"..."'}\`.`;
    return { mistake: { message: `has \`${key}\` in the wrong form`, hint } };
  }
  const container = data["container-title"] || data["container-title-short"] || data.journalAbbreviation;
  const venue = container || data["event-title"] || data.event || data.publisher || data.authority;
  const publication = {
    authors: data.author,
    editors: data.editor,
    title: data.title,
    venue: venue || data["collection-title"],
    volume: data.volume,
    issue: data.issue || data.number || (venue === "" ? data["collection-number"] : ""),
    date: data.issued,
    doi: data.DOI,
    url: data.URL,
  };
  return { publication, remarks: [] };
}

/** The beginning of each item of a list. */
function positionsIn(json: string): Position[] {
  let line = 1;
  let lineStart = 0;
  let counted = 0;
  return parseTree(json)!.children!.map(({ offset }) => {
    for (; counted < offset; counted++)
      if (json[counted] === "\n") {
        line++;
        lineStart = counted + 1;
      }
    return { line, column: offset - lineStart + 1 };
  });
}

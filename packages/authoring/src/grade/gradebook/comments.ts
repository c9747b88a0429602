/**
 * The feedback in a cell of Moodle's worksheet, which tutors write into as well. Moodle imports the cell as HTML, but exports it
 * without tags. So words delimit our part, and a checksum of its text shows whether somebody has edited it.
 */

import { createHash } from "node:crypto";
import { decodeEntities } from "../../exam/content.ts";
import { inEnglish, labelMark, openingIn, ourOpenings, unjudgedCauses, type Wording } from "../wording.ts";

/** The last line up to "ref.". The mark may have any label or none, and either decimal sign. */
const anyClosing = String.raw`\((?:(?:[^()]*\s)?(?<mark>\d+(?:[.,]\d+)?), )?`;

/** An earlier run may have had another release or language. */
function ownPart(opening: string): RegExp {
  const start = [opening, ...ourOpenings].map(literally).join("|");
  return new RegExp(
    String.raw`(?<text>(?:${start})(?<body>(?:(?!${start})[^])*?)(?<closing>${anyClosing}))ref\. (?<checksum>[\da-f]{6})\)`,
    "g",
  );
}

const literally = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/** The mark that the last line of our part names. */
export const earlierMark = (cell: string, t = inEnglish): number | null =>
  parseMark(findOwnParts(cell, t).at(-1)?.["mark"]);

/** Whether somebody has edited our part, and so perhaps the mark in it. */
export const isEdited = (cell: string, t: Wording): boolean =>
  findOwnParts(cell, t).some((part) => checksumOf(part["text"]!) !== part["checksum"]);

/** Whether our part says that a correction has set the total. */
export const isCorrected = (cell: string, t: Wording): boolean =>
  withAnyNumbers(t("totalChanged", { earned: 0 })).test(plainText(cell));

const parseMark = (text: string | undefined) => (text === undefined ? null : Number(text.replace(",", ".")));

function formatClosing(mark: number | null, t: Wording): string {
  if (mark === null) return "(";
  // Later runs find the line by its parentheses.
  return `(${labelMark(mark, t).replace(/[()]/g, "")}, `;
}

/** The cell with these lines instead of those of an earlier run. `isMerged` says that they have changed among a tutor's edits. */
export function withFeedback(
  cell: string,
  lines: readonly string[],
  mark: number | null,
  t = inEnglish,
): { readonly html: string; readonly isMerged: boolean } {
  const opening = openingIn(t);
  const passage = opening + lines.join("");
  const parts = findOwnParts(cell, t);
  // A new label alone is no reason to upload a comment, which would lose a tutor's formatting.
  const current = parts.find(
    (part) => parseMark(part["mark"]) === mark && checksumOf(passage + part["closing"]) === part["checksum"],
  );
  const closing = current?.["closing"] ?? formatClosing(mark, t);
  const checksum = checksumOf(passage + closing);

  const text = plainText(cell);
  const edited = parts.filter((part) => checksumOf(part["text"]!) !== part["checksum"]);
  const isMerged = edited.some((part) => part["checksum"] !== checksum);
  const inside = edited.flatMap((part) => paragraphsOf(part["body"]!));
  const outside = paragraphsOf(text.replace(ownPart(opening), "\n"));
  const [first = "", ...others] = edited.length === 0 ? lines : isMerged ? merge(lines, inside, t) : inside;
  const all = [...outside, `${opening} ${first}`, ...others, `${closing}ref. ${checksum})`];
  const encodable = new Set(cell);
  return { html: all.map((line) => `<p>${asHtml(line, encodable)}</p>`).join(""), isMerged };
}

/** Whether both comments got the same passage from us, whatever a tutor has done to them since. */
export function isSameFeedback(cell: string, other: string, t: Wording): boolean {
  const checksums = (each: string) =>
    findOwnParts(each, t)
      .map((part) => part["checksum"])
      .join();
  return checksums(cell) === checksums(other);
}

export const hasTutorText = (cell: string, t: Wording): boolean =>
  plainText(cell)
    .replace(ownPart(openingIn(t)), "")
    .trim() !== "" || isEdited(cell, t);

const findOwnParts = (cell: string, t: Wording) =>
  [...plainText(cell).matchAll(ownPart(openingIn(t)))].map(({ groups }) => groups!);

const plainText = (cell: string) => decodeEntities(cell.replace(/<\/?p>/g, "\n"));

/** Moodle exports the end of a paragraph as three spaces. */
const paragraphsOf = (text: string) => text.split(/[\r\n]| {3}/).flatMap((line) => line.trim() || []);

/** Each line replaces its earlier form, so that a tutor's remark stays beside its task. The other remarks follow. */
function merge(lines: readonly string[], paragraphs: readonly string[], t: Wording): string[] {
  const rest = [...paragraphs];
  const updated = lines.flatMap(paragraphsOf).map((line) => {
    const form = withAnyNumbers(line);
    const place = rest.findIndex((paragraph) => form.test(paragraph));
    return place < 0 ? line : rest.splice(place, 1)[0]!.replace(form, () => line);
  });
  const totals = [1, 2].flatMap((count) => [
    t("total", { points: 0, count }),
    t("groupTotal", { points: 0, count }),
  ]);
  // Our total comes first. A later sentence of the same form is a tutor's.
  if (rest[0] !== undefined && rest[0] === paragraphs[0]) rest[0] = withoutOpening(rest[0], totals);
  const notices = [
    t("totalChanged", { earned: 0 }),
    t("noneJudged"),
    ...unjudgedCauses.map((cause) => t(cause)),
  ];
  return [...updated, ...rest.flatMap((paragraph) => withoutOpening(paragraph, notices) || [])];
}

function withoutOpening(paragraph: string, sentences: readonly string[]): string {
  const forms = sentences.map((sentence) => withAnyNumbers(sentence).source);
  return paragraph.replace(new RegExp(`^(?:${forms.join("|")})`), "").trim();
}

const number = /\d+(?:[.,]\d+)?/;
/** Quotation marks are optional, because earlier releases put none around a title. */
const withAnyNumbers = (line: string) =>
  new RegExp(
    line
      .split(number)
      .map(literally)
      .join(number.source)
      .replace(/[„“”«»]/g, "$&?"),
  );

const checksumOf = (text: string) =>
  createHash("sha256").update(text.normalize().replace(/\s/g, "")).digest("hex").slice(0, 6);

/**
 * Only ASCII and the characters of the old cell are sure to fit the file's encoding. Some spreadsheets begin a cell after a
 * semicolon, so no formula may follow one. PHP's reader of CSV takes a backslash before a quote for an escape.
 */
const asHtml = (text: string, encodable: ReadonlySet<string>) =>
  text
    .replace(/[&<>\t\\]/g, entityOf)
    .replace(/[^ -~]/gu, (character) => (encodable.has(character) ? character : entityOf(character)))
    .replace(/(?<=;)([\s"]*[=+\-@])+/g, (signs) => signs.replace(/\S/g, entityOf));

const entityOf = (character: string) => `&#${character.codePointAt(0)};`;

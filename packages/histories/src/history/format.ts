import { MOST_CHARACTERS } from "./limits.ts";
import { isLog, isOperationLine } from "./log-history.ts";
import type { HistoryFormat } from "./reading.ts";
import { layoutOf, MIN_COLUMNS } from "./syntax/table.ts";
import { Unreadable } from "./unreadable.ts";

/** The signatures of binary files, after they were decoded as UTF-8 or as Windows-1252, and what to do instead. */
const binaries: readonly (readonly [isIt: (head: string) => boolean, advice: string])[] = [
  [
    (head) => head.startsWith("JEPSEN\0"),
    "this is Jepsen's binary test.jepsen: use the history.edn in the same folder",
  ],
  [(head) => head.startsWith("\x1f"), "this file is compressed with gzip: unpack it with gunzip first"],
  [
    (head) => head.startsWith("PK\x03\x04"),
    "this is a zip archive or a workbook: unpack the archive and use its history.edn, or save the sheet as CSV",
  ],
  [
    (head) => /^(?:\ufffd\ufffd|\xff\xfe|\xfe\xff)?(?:(?:[ -~]\0){4}|(?:\0[ -~]){4})/.test(head),
    "this text is encoded as UTF-16: save it as UTF-8",
  ],
  [
    (head) => /^[\ufffd\xc0][\ufffd\xec\xed]/.test(head),
    "this looks like Jepsen's binary test.fressian: use the history.edn or history.txt in the same folder",
  ],
  [
    (head) => head.includes("\0"),
    "this is a binary file: use a history as text in UTF-8, such as history.edn, jepsen.log, JSON or CSV",
  ],
];

/** A text that was copied from a terminal has colors. */
const COLOR = /\x1b\[[\d;]*m/g;

/**
 * The text with Unix line endings, and without a byte order mark, colors, or a Markdown fence around it. Refuses empty,
 * binary and too large files.
 */
export function textOf(content: string): string {
  if (content.length > MOST_CHARACTERS)
    throw new Unreadable(1, "the file has more than 250,000,000 characters: check its first part");
  const head = content.slice(0, 1000);
  const advice = binaries.find(([isIt]) => isIt(head))?.[1];
  if (advice !== undefined) throw new Unreadable(1, advice);
  if (!/\S/.test(content)) throw new Unreadable(1, "the file is empty");
  const text = content
    .replace(/^\ufeff/, "")
    .replace(/\r\n?/g, "\n")
    .replace(COLOR, "");
  return /^\s*```/.test(head) ? text.replace(/^```.*/gm, "") : text;
}

/** The format that a text seems to have. "csv" is the answer if no other format fits. */
export function formatOf(text: string): Exclude<HistoryFormat, "lightcone"> {
  const head = afterComments(text);
  if (/^[\s[]*\{\s*"[^"\n]*"(?::|\s+:[\s"\d[{])/.test(head)) return isLogInJson(head) ? "log" : "json";
  if (/^[\s[(,]*(?:[{^\])]|#[\w.:]*\s?\{|#_|$)|^[[(]\s*;/.test(head)) return "edn";
  if (/^[rw]\(\s*-?\d/.test(head)) return "polysi";
  if (isLog(text)) return isTableQuotingLog(text) ? "csv" : "log";
  if (isOperationLine(head)) return "txt";
  return /^[[(]/.test(head) ? "edn" : "csv";
}

/** A cell may name Jepsen's loggers, as in an error message. A header with single words comes before it. */
function isTableQuotingLog(text: string): boolean {
  const layout = layoutOf(text);
  if (!layout?.splitsRows || isLog(text.slice(0, layout.header.end))) return false;
  return layout.header.cells.filter((name) => /^[A-Z]?[a-z]\w*$/.test(name)).length >= MIN_COLUMNS;
}

const isLogInJson = (head: string): boolean => /^.*"logger_name"\s*:\s*"jepsen\./.test(head);

/** The beginning of a text after white space and comments of EDN. */
function afterComments(text: string): string {
  const skipped = /\s+|;.*/y;
  let place = 0;
  while (skipped.test(text)) place = skipped.lastIndex;
  return text.slice(place, place + 4000);
}

import type { Value } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { eventsOf } from "./events.ts";
import { formatOf, textOf } from "./format.ts";
import { isJepsenOperation, readJepsenHistory } from "./jepsen-history.ts";
import { readLogHistory, readTextHistory } from "./log-history.ts";
import { readMappedHistory } from "./mapping/mapped-history.ts";
import { type Mapping, parseMapping, parts } from "./mapping/mapping.ts";
import { rowsIn } from "./mapping/paths.ts";
import { failMeansInLog } from "./meaning.ts";
import { beginsAsOwnHistory, isOwnHistory, readOwnHistory } from "./own-history.ts";
import { readPolysiHistory } from "./polysi-history.ts";
import type { HistoryFormat, Reading, ReadingNote, ReadOptions } from "./reading.ts";
import { type Convention, isFields, type Listener, type Recording, type Row } from "./record.ts";
import { EdnScanner } from "./syntax/edn.ts";
import { entriesOf, isCutOffNote } from "./syntax/entries.ts";
import { JsonScanner } from "./syntax/json.ts";
import { layoutOf, tableRows } from "./syntax/table.ts";
import { Unreadable } from "./unreadable.ts";

export type { Reading, ReadOptions };

/** The share of the time that goes into the syntax of a file. */
const SYNTAX = 0.8;

/**
 * Reads a recorded history: our own JSON; the `history.edn`, `history.txt` and `jepsen.log` of Jepsen and Maelstrom; the
 * files of Knossos, Elle, Porcupine and PolySI; and any other JSON or CSV with a `mapping`. The content decides the format. The
 * notes of the result say what the reader assumed. A file that cannot be read is a result, too, with the line and the
 * reason.
 *
 * In Jepsen's operations:
 *
 * - Keywords, symbols and strings with the same text are equal. Integers beyond 2^53 keep all their digits.
 * - A value such as `[[:r 1 nil] [:append 2 5]]` is a transaction, whatever its `:f` is. Its completion must repeat the
 *   key and the steps of its invocation.
 * - A `:final-read` is a read. A `:drain` is one dequeue for each item, and one that finds the queue empty.
 * - If a history has only completions, each operation may have begun at any time after the previous one of its process.
 * - Independent keys are recognized if all invocations have the form `[key value]`, or if a read or a compare-and-set
 *   names its key. A compare-and-set is `[key [old new]]` or `[key old new]`. In a transaction, the object `x` of the key
 *   3 is called `3/x`.
 * - With `failMeans: "happened"`, a failed `:cas` has compared if it has no error, or `:not-found`,
 *   `:precondition-failed`, `:cas-failed`, `:compare-failed` or `:mismatch`. After any other error, it did not happen.
 *   If other operations of a log fail without an error, its client reports no errors, and the default is "not".
 *
 * A table may have commas, semicolons, tabs or bars, quotation marks, a title above its header, and empty rows. Its times
 * are exact to the nanosecond. Dates are those of ISO 8601, or look like `31.12.2024 23:59`, `31-Dec-24 23:59` or
 * `12/31/2024 11:59 PM`. Without `to`, a `cas` writes its `value`.
 *
 * PolySI's files have no times. `examine` begins their registers at 0, and checks strong session snapshot isolation by
 * default.
 *
 * Brackets may be nested 200 deep, and a list or map that is the key of a map may have 10,000 characters.
 *
 * @example
 * const _table = `who,op,arg,got,start,end
 * Ann,write,1,,0,10
 * Bob,read,,1,5,15`;
 * readHistory(_table, { file: "calls.csv", mapping: "client=who,f=op,value=arg,result=got" });
 */
export function readHistory(content: string, given: ReadOptions): Reading {
  const options = checkedOptions("readHistory", given, {
    file: "any",
    failMeans: ["happened", "not"],
    nilMeans: ["nothing", "unknown"],
    mapping: "text",
    independent: "flag",
    run: "number",
    onProgress: "function",
  });
  return reading(content, options, ({ text, format, notes, listener }): Reading => {
    if (format === "polysi")
      return {
        kind: "history",
        format,
        ...readPolysiHistory(text, listener(0, 1)),
        failMeans: null,
        skipped: 0,
        notes,
      };
    const source = sourceOf(text, format, options, listener(0, SYNTAX));
    if (source === null)
      return {
        kind: "history",
        format: "lightcone",
        events: readOwnHistory(text),
        failMeans: null,
        skipped: 0,
      };
    const { records, skipped } = source;
    if (records.length + skipped === 0) throw new Unreadable(1, "the file contains no operation");
    // A missing entry may be an earlier write, so not even a violation would count.
    if (source.hasWholeOperations && notes.some(isCutOffNote))
      throw new Unreadable(text.trimEnd().split("\n").length, "the file is cut off here: copy it again");
    const convention = conventionOf(source, format, options);
    const { events, lines } = eventsOf(records, convention, listener(SYNTAX, 1));
    const { failMeans } = convention;
    return { kind: "history", format, events, lines, failMeans, skipped, ...(notes.length > 0 && { notes }) };
  });
}

/** The result of `readRecords`. */
export type RecordReading<Content> = {
  readonly kind: "records";
  readonly format: HistoryFormat;
  readonly content: Content;
  readonly skipped: number;
  readonly notes: readonly ReadingNote[];
};

/** Reads a file like `readHistory`, but leaves the meaning of its records to `interpret`. */
export function readRecords<Content>(
  content: string,
  options: ReadOptions,
  interpret: (records: Recording["records"], listener: Listener) => Content,
) {
  return reading(content, options, ({ text, format, notes, listener }): RecordReading<Content> => {
    const source = format === "polysi" ? null : sourceOf(text, format, options, listener(0, SYNTAX));
    if (source === null)
      throw new Unreadable(1, "this is not a history of Maelstrom: check it without a workload");
    const { records, skipped } = source;
    return { kind: "records", format, content: interpret(records, listener(SYNTAX, 1)), skipped, notes };
  });
}

type OpenFile = {
  readonly text: string;
  readonly format: HistoryFormat;
  readonly notes: readonly ReadingNote[];
  /** The listener for a part of the work. */
  readonly listener: (from: number, to: number) => Listener;
};

function reading<Result>(
  content: string,
  options: ReadOptions,
  read: (file: OpenFile) => Result,
): Result | Extract<Reading, { kind: "unreadable" }> {
  const { file, onProgress } = options;
  const notes: ReadingNote[] = [];
  const listener = (from: number, to: number): Listener => ({
    note: (note) => notes.push({ ...note, text: printable(note.text) }),
    progress: (fraction) => onProgress?.(from + (to - from) * Math.min(fraction, 1)),
  });
  try {
    const text = textOf(content);
    const format = formatOf(text);
    return read({ text, format, notes, listener });
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    const { line, message, needs } = error;
    const asked = needs && { needs: { ...needs, proposals: needs.proposals.map(printable) } };
    return { kind: "unreadable", file, line, reason: printable(message), ...asked };
  }
}

/** A recording, and whether a mapping has read it. */
type Source = Recording & { readonly isMapped?: boolean };

/** Null for our own format. */
function sourceOf(
  text: string,
  format: HistoryFormat,
  options: ReadOptions,
  listener: Listener,
): Source | null {
  if (format === "log") return readLogHistory(text, options.run, listener);
  if (format === "txt") return readTextHistory(text, listener);
  if (format === "json" && beginsAsOwnHistory(text)) return null;
  const mapping = parseMapping(options.mapping ?? "");
  const { entries, lines } = syntaxOf(text, format, mapping, listener);
  if (format === "json" && isOwnHistory(entries)) return null;
  if (entries.length === 1 && isFields(entries[0]!.value) && "valid?" in entries[0]!.value)
    throw new Unreadable(
      1,
      "these are the results of a test, not its history: use the history.edn in the same folder",
    );
  const rows = format === "csv" ? entries : rowsIn(entries, mapping.rows, lines);
  if (rows.length === 0) return { records: [], skipped: 0 };
  const namesWords = Object.keys(mapping.fields).length + mapping.outcomes.size + mapping.functions.size > 0;
  const isJepsen = format === "edn" ? !isForeign(rows[0]!) : format === "json" && isJepsenOperation(rows[0]!);
  if (isJepsen && !namesWords) return readJepsenHistory(rows, listener);
  return { ...readMappedHistory(rows, mapping, format === "csv", listener), isMapped: true };
}

const isForeign = ({ value }: Row): boolean => isFields(value) && !("type" in value) && !("process" in value);

function syntaxOf(
  text: string,
  format: HistoryFormat,
  mapping: Mapping,
  listener: Listener,
): { readonly entries: readonly Row[]; readonly lines: ReadonlyMap<Value, number> } {
  if (format === "edn") return { entries: entriesOf(new EdnScanner(text), listener), lines: new Map() };
  if (format === "json") {
    const scanner = new JsonScanner(text);
    return { entries: entriesOf(scanner, listener), lines: scanner.lines };
  }
  const layout = layoutOf(text, [...parts, ...Object.values(mapping.fields).flat()]);
  if (layout === null)
    throw new Unreadable(
      1,
      "this is not a history: give Jepsen's history.edn, history.txt or jepsen.log, or JSON, or a table whose first row names its columns",
    );
  return { entries: tableRows(text, layout, listener), lines: new Map() };
}

function conventionOf(
  { records, isMapped = false }: Source,
  format: HistoryFormat,
  options: ReadOptions,
): Convention {
  return {
    failMeans: options.failMeans ?? (format === "log" ? failMeansInLog(records) : "not"),
    nilMeans:
      options.nilMeans ?? ((format === "edn" || format === "txt") && !isMapped ? "unknown" : "nothing"),
    trustsMissingKeys: options.failMeans !== "not",
    shortNilMeans: options.nilMeans ?? "nothing",
    independent: options.independent,
    survivesInfo: isMapped,
  };
}

/** Messages quote the file, whose control characters must not reach a terminal. */
const printable = (text: string): string =>
  text.replace(
    /[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu,
    (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

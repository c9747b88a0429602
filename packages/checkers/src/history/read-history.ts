import type { HistoryEvent } from "@lightcone/simulation";
import { readEdnHistory } from "./edn-history.ts";
import { isLog, readLogHistory } from "./log-history.ts";
import { readOwnHistory } from "./own-history.ts";
import { historyOfRecords } from "./pairing.ts";
import type { Convention, Recording } from "./record.ts";
import { Unreadable } from "./unreadable.ts";

/** The formats: our own JSON; EDN of Jepsen, Knossos and key-value histories; log lines of Jepsen. */
export type HistoryFormat = "lightcone" | "edn" | "log";

/** The result of reading a file: a history, or the first line that cannot be read and why. */
export type Reading =
  | {
      readonly kind: "history";
      readonly format: HistoryFormat;
      readonly events: readonly HistoryEvent[];
      /** How `:fail` was interpreted; null for our own format, in which it has only one meaning. */
      readonly failMeans: Convention["failMeans"] | null;
      /** The number of lines or maps that are not client operations, such as those of other loggers or the nemesis. */
      readonly skipped: number;
    }
  | { readonly kind: "unreadable"; readonly file: string; readonly line: number; readonly reason: string };

/** The options of `readHistory`. */
export type ReadOptions = {
  /** The file's name, for error messages. */
  readonly file: string;
  /** The meaning of `:fail`. Default: "happened" in log lines, "not" in EDN. */
  readonly failMeans?: Convention["failMeans"];
};

/**
 * Reads a recorded history in any of these formats: our own JSON, the EDN of Jepsen and Knossos, key-value histories in
 * EDN, or Jepsen's log lines. It accepts a byte order mark and any line endings. If a read of a register returned nil,
 * the value is unknown in EDN, and was nil in log lines.
 */
export function readHistory(content: string, { file, failMeans }: ReadOptions): Reading {
  const text = content.replace(/^\ufeff/, "").replace(/\r\n?/g, "\n");
  try {
    if (text.trim() === "") throw new Unreadable(1, "the file is empty");
    if (/^\s*\{\s*"/.test(text))
      return {
        kind: "history",
        format: "lightcone",
        events: readOwnHistory(text),
        failMeans: null,
        skipped: 0,
      };
    return isLog(text)
      ? interpreted(readLogHistory(text), "log", { failMeans: failMeans ?? "happened", nilRead: "is-nil" })
      : interpreted(readEdnHistory(text), "edn", { failMeans: failMeans ?? "not", nilRead: "says-nothing" });
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    return { kind: "unreadable", file, line: error.line, reason: error.message };
  }
}

function interpreted(
  { records, skipped }: Recording,
  format: HistoryFormat,
  convention: Convention,
): Reading {
  if (records.length + skipped === 0) throw new Unreadable(1, "the file contains no operation");
  const events = historyOfRecords(records, convention);
  return { kind: "history", format, events, failMeans: convention.failMeans, skipped };
}

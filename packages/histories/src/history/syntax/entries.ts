import { countEntry } from "../limits.ts";
import type { ReadingNote } from "../reading.ts";
import type { Listener, Row } from "../record.ts";
import { Unreadable } from "../unreadable.ts";
import type { Scanner } from "./scanner.ts";

/**
 * The entries of a file in EDN or JSON: values one after another, in one list, or in several lists. If the file ends
 * inside its last entry, that entry is left out with a note.
 */
export function entriesOf(scanner: Scanner, listener: Listener): readonly Row[] {
  const rows: Row[] = [];
  const { text } = scanner;
  let open: { readonly bracket: string; readonly place: number } | null = null;
  for (let first = scanner.next(); first !== ""; first = scanner.next()) {
    const { place } = scanner;
    if (first === ",") scanner.place++;
    else if (open === null && (first === "[" || first === "("))
      open = { bracket: first, place: scanner.place++ };
    else if (open !== null && ")]}".includes(first)) {
      scanner.close(open.place, open.bracket, open.bracket === "[" ? "]" : ")");
      open = null;
    } else {
      const line = scanner.lineAt(place);
      try {
        rows.push({ line, value: scanner.value(1) });
      } catch (error) {
        if (!(error instanceof Unreadable) || rows.length === 0 || !isCutOff(scanner, place)) throw error;
        listener.note(cutOff(line));
        return rows;
      }
      countEntry(rows.length, line, place / text.length, listener);
    }
  }
  if (open !== null)
    listener.note({
      text: "The list of operations is never closed, so the end of the run may be missing.",
      code: "cut-off",
    });
  return rows;
}

/** The note about a file that ends inside an entry. */
export const cutOff = (line: number): ReadingNote => ({
  text: `The file is cut off in the entry of line ${line}. That entry is left out, and the end of the run may be missing.`,
  code: "cut-off",
});

/** A bracket that is missing in the middle also leads to the end of the text, but other entries follow it. */
const isCutOff = ({ text, place }: Scanner, start: number): boolean =>
  text.slice(place).trim() === "" && !/\}[\s,]*(?:#[\w.]+)?\{|\n ?[{#]/.test(text.slice(start));

/** Whether a note says that the file is cut off. */
export const isCutOffNote = ({ code }: ReadingNote): boolean => code === "cut-off";

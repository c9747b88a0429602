/**
 * Cuts a BibTeX file into entries and fields, and leaves their LaTeX alone. The parser of LaTeX does not know lines, and it would
 * spend most of its time on abstracts and on works that nobody cites.
 */
import type { Words } from "./publication.ts";

/** The parts between `#`, with their braces or quotes. A part without these is a number, or an abbreviation that the file lacks. */
export type Value = readonly string[];

export type Block = {
  readonly type: string;
  /** Empty if the entry has none. */
  readonly key: string;
  readonly line: number;
  /** By their names in lower case. */
  readonly fields: ReadonlyMap<string, Value>;
  readonly mistake?: Words;
};

/** An abbreviation may repeat others, so its length could double with every line. */
const longestAbbreviation = 10_000;
/** Each use of an abbreviation copies its parts. */
const mostParts = 100;

/** An entry ends before the next line that begins one, so a missing brace breaks only that entry. */
const entryLines = /^(?=[ \t]*@[ \t]*[a-z][\w-]*\s*[{(])/im;

export function bibtexBlocks(text: string): Block[] {
  const blocks: Block[] = [];
  const abbreviations = new Map<string, Value>();
  let line = 1;
  for (const piece of text.split(entryLines)) {
    const cursor = new Cursor(piece, line);
    while (cursor.findEntry()) {
      const block = readBlock(cursor, abbreviations);
      if (block.type === "string" && block.mistake === undefined)
        for (const [name, value] of block.fields) abbreviations.set(name, value);
      else if (block.type !== "comment" && block.type !== "preamble") blocks.push(block);
      if (block.mistake !== undefined) break;
    }
    line = cursor.lineAt(piece.length);
  }
  return blocks;
}

function readBlock(cursor: Cursor, abbreviations: ReadonlyMap<string, Value>): Block {
  const line = cursor.lineAt();
  const type = cursor
    .take(/@\s*[\w-]+/y)!
    .slice(1)
    .trim()
    .toLowerCase();
  const fields = new Map<string, Value>();
  const empty = { type, key: "", line, fields };
  if (type === "comment" || type === "preamble") {
    if (cursor.takeDelimited() === null) cursor.take(/[^]*/y);
    return empty;
  }
  const opening = cursor.take(/[{(]/y);
  const end = opening === "(" ? /\)/y : /\}/y;
  const keys = opening === "(" ? /[^\s,{}()=]+/y : /[^\s,{}=]+/y;
  const key = type === "string" ? "" : (cursor.take(keys) ?? "");
  const broken = (message: string, hint: string, at = cursor.lineAt()): Block => ({
    ...empty,
    key,
    line: at,
    mistake: { message, hint },
  });
  if (opening === null) return broken("has no `{` after its type", `Write \`@${type}{key,\`.`, line);
  if (type !== "string" && (key === "" || cursor.take(/=/y)))
    return broken("has no key", `Write \`@${type}{key,\`, with a key for \`<Cite id="key" />\`.`, line);

  let before = "its key";
  for (let isFirst = type === "string"; cursor.take(end) === null; isFirst = false) {
    const lineBefore = cursor.lineAt();
    const hasComma = cursor.take(/,[\s,]*/y) !== null;
    if (cursor.take(end)) break;
    if (cursor.take(/$/y) !== null) return broken("is not closed", "Add the missing `}`.", line);
    if (!hasComma && !isFirst)
      return broken(
        `has no comma after ${before}`,
        "Add it, or check the braces and spaces before it.",
        lineBefore,
      );
    const name = cursor.take(word)?.toLowerCase();
    if (name === undefined || cursor.take(/=/y) === null)
      return broken("has a field without a name or `=`", "Write each field as `name = {value},`.");
    const value = readValue(cursor, abbreviations);
    if (value === null)
      return broken(`has no complete value for \`${name}\``, "Write it in braces, and close each `{`.");
    if (value.length > mostParts)
      return broken(`has more than ${mostParts} parts in \`${name}\``, "Join fewer texts with `#`.");
    if (type === "string" && value.join("").length > longestAbbreviation)
      return broken(`has more than ${longestAbbreviation} characters`, "Shorten it.");
    if (!fields.has(name)) fields.set(name, value);
    before = `\`${name}\``;
  }
  return { ...empty, key };
}

const word = /[^\s=,{}()"#%]+/y;

/** It stops early if the value has too many parts. */
function readValue(cursor: Cursor, abbreviations: ReadonlyMap<string, Value>): Value | null {
  const parts: string[] = [];
  do {
    const part = cursor.takeDelimited() ?? cursor.take(word);
    if (part === null) return null;
    parts.push(...(abbreviations.get(part.toLowerCase()) ?? [part]));
  } while (parts.length <= mostParts && cursor.take(/#/y));
  return parts;
}

/** A place in a text that only moves forward. It skips spaces and comments before everything that it takes. */
class Cursor {
  private readonly text: string;
  private place = 0;
  private counted = 0;
  private line: number;

  constructor(text: string, line: number) {
    this.text = text;
    this.line = line;
  }

  /** The line of a place at or after the last one that was asked for. */
  lineAt(place = this.place): number {
    for (; this.counted < place; this.counted++) if (this.text[this.counted] === "\n") this.line++;
    return this.line;
  }

  /** Moves to the next `@`. Text between entries is a comment, and may contain an email address. */
  findEntry(): boolean {
    const marks = /%.*|@[ \t]*[a-z][\w-]*\s*[{(]|(?<=^[ \t]{0,20})@[a-z]/gim;
    marks.lastIndex = this.place;
    for (const { 0: mark, index } of this.text.matchAll(marks)) {
      this.place = index;
      if (mark.startsWith("@")) return true;
    }
    return false;
  }

  /** Takes the match of a sticky pattern. Without a match, the place stays the same. */
  take(pattern: RegExp): string | null {
    pattern.lastIndex = this.afterSpaces();
    const match = pattern.exec(this.text);
    if (match !== null) this.place = pattern.lastIndex;
    return match?.[0] ?? null;
  }

  /** Takes a text in braces or quotes; null if there is none, or if it does not end. */
  takeDelimited(): string | null {
    const start = this.afterSpaces();
    const end = { "{": "}", '"': '"' }[this.text[start] ?? ""];
    if (end === undefined) return null;
    // BibTeX counts `\}` as a brace, so a path may end in a backslash. But Zotero writes a single brace in this way.
    const isLineEnd = (place: number) => /^,?[ \t]*\n/.test(this.text.slice(place + 1, place + 20));
    const marks = /\\?[{}"]|\\\\/g;
    marks.lastIndex = start + 1;
    let depth = 0;
    for (const { 0: written, index } of this.text.matchAll(marks)) {
      const mark = written === "\\}" && depth === 0 && isLineEnd(index + 1) ? "}" : written;
      if (mark === end && depth === 0) {
        this.place = index + written.length;
        return this.text.slice(start, this.place);
      }
      if (mark === "{") depth++;
      if (mark === "}") depth--;
    }
    return null;
  }

  private afterSpaces(): number {
    spaces.lastIndex = this.place;
    spaces.test(this.text);
    return spaces.lastIndex;
  }
}

const spaces = /\s*(?:%.*\s*)*/y;

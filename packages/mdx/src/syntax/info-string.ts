/** Reads the attributes after the opening fence of a code block: `ts cell id=heartbeat title="..."`. */
import { labelParts } from "@lightcone/base";

export type Attribute = {
  readonly name: string;
  /** Null if no `=` follows the name. */
  readonly value: string | null;
  readonly isQuoted: boolean;
  readonly nameColumn: number;
  readonly valueColumn: number;
};

export type Flaw = { readonly column: number; readonly message: string; readonly hint: string };

/**
 * Reads `name=value` pairs. A value is one word, or text in double quotes with `\"` for a quote. Reading begins at the index
 * `from` of `line` and ends at a quote that is never closed. Columns count from 1. All flaws are reported.
 */
export function readAttributes(line: string, from: number): { attributes: Attribute[]; flaws: Flaw[] } {
  const attributes: Attribute[] = [];
  const flaws: Flaw[] = [];
  let place = from;
  const take = (pattern: RegExp): string | null => {
    const sticky = new RegExp(pattern, "y");
    sticky.lastIndex = place;
    const found = sticky.exec(line)?.[0] ?? null;
    place += found?.length ?? 0;
    return found;
  };
  for (take(/\s*/); place < line.length; take(/\s*/)) {
    const nameColumn = place + 1;
    const name = take(/[^\s="]+/);
    if (name === null) {
      flaws.push({ column: nameColumn, message: `there is no name before \`${take(/\S+/)}\``, hint: pairs });
      continue;
    }
    const sign = take(/\s*=\s*/) ?? (line[place] === '"' ? "" : null);
    if (sign === null) {
      attributes.push({ name, value: null, isQuoted: false, nameColumn, valueColumn: nameColumn });
      continue;
    }
    if (sign !== "=") {
      const hint = `Write \`${name}=...\`.`;
      const message =
        sign === "" ? `there is no \`=\` after \`${name}\`` : "there are spaces around this `=`";
      flaws.push({ column: nameColumn + name.length, message, hint });
    }
    const valueColumn = place + 1;
    const quoted = take(/"(?:[^"\\]|\\.)*"/);
    if (quoted === null && line[place] === '"') {
      flaws.push({
        column: valueColumn,
        message: `the value of \`${name}\` has no closing quote on this line`,
        hint: 'Add the closing `"`. Write `\\"` for a quote inside the text.',
      });
      break;
    }
    const other = take(/[“”„«‘’'][^“”»‘’']*[“”»‘’']?/);
    if (other !== null) {
      const hint = `Write straight double quotes: \`${name}="${other.replace(/[“”„«»‘’']/g, "")}"\`.`;
      flaws.push({ column: valueColumn, message: `\`${other[0]}\` is not a quote in a fence`, hint });
    }
    const unopened = quoted === null && other === null ? take(/[^\s="][^="]*"(?=\s|$)/) : null;
    if (unopened !== null) {
      const message = `the value of \`${name}\` has no quote at its beginning`;
      flaws.push({ column: valueColumn, message, hint: `Write \`${name}="${unopened}\`.` });
      attributes.push({ name, value: unopened.slice(0, -1), isQuoted: true, nameColumn, valueColumn });
      continue;
    }
    const value =
      other !== null ? other : quoted === null ? (take(/\S*/) ?? "") : unescaped(quoted.slice(1, -1), name);
    attributes.push({ name, value, isQuoted: quoted !== null || other !== null, nameColumn, valueColumn });
  }
  return { attributes, flaws };
}

/** A title keeps the backslashes of its formulas, and that of `\$`. */
function unescaped(text: string, name: string): string {
  if (name !== "title") return text.replace(/\\(.)/g, "$1");
  const title = text.replace(/\\(["\\])|\\/g, (_, character?: string) => character ?? lone);
  const parts = labelParts(title.replaceAll(lone, "\\"));
  return parts
    .map(({ kind, offset }, place) => {
      const written = title.slice(offset, parts[place + 1]?.offset);
      return written.replaceAll(lone, kind === "formula" || written === `${lone}$` ? "\\" : "");
    })
    .join("");
}

/** Marks a backslash that escapes neither a quote nor a backslash. Authors never write this character. */
const lone = "\uE002";

export const pairs =
  'Write attributes as `name=value`, and values with spaces in quotes: `title="Slow or dead?"`.';

import { pairs, readAttributes, type Attribute, type Flaw } from "../syntax/info-string.ts";
import type { LessonCell } from "../model/ir.ts";
import { isKebabCase, toKebabCase } from "../syntax/names.ts";
import { nearest, suggest } from "../diagnostics/nearest.ts";

/** The values of attributes that a fence leaves out. */
export const defaults = { seed: 1, budget: 100_000 } as const;

export type CellAttributes = Omit<LessonCell, "source" | "position" | "recordsChoices">;

/** Reads the text after `=`: gives its value, or a mistake and a hint. */
type Reader<T> = (text: string) => { readonly value: T } | { readonly wrong: string; readonly hint: string };

const most = Number.MAX_SAFE_INTEGER;

const wholeNumber =
  (least: number): Reader<number> =>
  (text) =>
    /^\d+$/.test(text) && Number(text) >= least && Number(text) <= most
      ? { value: Number(text) }
      : {
          wrong: "is not a whole number",
          hint: `Write a whole number from ${least} to ${most}, with digits only.`,
        };

const someText: Reader<string> = (text) =>
  text.trim() === ""
    ? { wrong: "is empty", hint: "Write some text, or remove the attribute." }
    : { value: text };

const kebabCase: Reader<string> = (text) => {
  if (isKebabCase(text)) return { value: text };
  const example = toKebabCase(text);
  const hint = `Write lower-case words joined by hyphens${example && `: \`${example}\``}.`;
  return { wrong: "is not in kebab-case", hint };
};

const errorCode: Reader<string> = (text) =>
  /^TS\d+$/.test(text)
    ? { value: text }
    : { wrong: "is not an error code of TypeScript", hint: "Write it as the compiler shows it: `TS2322`." };

const oneOf =
  (name: string, ...values: string[]): Reader<string> =>
  (text) => {
    if (values.includes(text)) return { value: text };
    const forms = values.map((value) => `\`${name}=${value}\``).join(" or ");
    return { wrong: "is unknown", hint: `Write ${forms}, or remove the attribute.` };
  };

const readers = {
  id: kebabCase,
  seed: wholeNumber(0),
  budget: wholeNumber(1),
  title: someText,
  "expect-throws": someText,
  "expect-error": errorCode,
  code: oneOf("code", "folded", "below"),
  record: oneOf("record", "choices"),
} satisfies Record<string, Reader<unknown>>;

export const cellAttributeNames = Object.keys(readers);
const isName = (name: string): name is keyof typeof readers => Object.hasOwn(readers, name);

/**
 * Reads the attributes of a cell from the line of its fence. They begin at the index `from`, after the word `cell`.
 * If the id is missing or wrong, `cell` is null and `flaws` says why.
 */
export function readCellAttributes(line: string, from: number): CellReading {
  const { attributes: read, flaws } = readAttributes(line, from);
  const attributes = joinWords(read, flaws);
  const values = new Map<string, unknown>();
  let idColumn = from + 1;
  for (const { name, value, nameColumn, valueColumn } of attributes) {
    const flaw = (column: number, message: string, hint: string) => flaws.push({ column, message, hint });
    if (!isName(name)) {
      const isBareWord = value === null && nearest(name, cellAttributeNames) === null;
      const message = `a cell has no attribute \`${name}\``;
      const joined = value === null ? cellAttributeNames.find((known) => name.startsWith(known)) : undefined;
      if (joined !== undefined)
        flaw(
          nameColumn,
          `there is no \`=\` in \`${name}\``,
          `Write \`${joined}=${name.slice(joined.length)}\`.`,
        );
      else if (/^\{\d/.test(name))
        flaw(
          nameColumn,
          "a cell cannot mark lines, because readers edit its code",
          "Remove the braces with their numbers, and point to the lines with comments.",
        );
      else if (/^[{[(]/.test(name))
        flaw(nameColumn, "the attributes of a fence have no brackets around them", pairs);
      else flaw(nameColumn, message, isBareWord ? pairs : suggest(name, cellAttributeNames));
      continue;
    }
    if (values.has(name)) flaw(nameColumn, `\`${name}\` is given twice`, "Remove one of the two.");
    values.set(name, undefined);
    if (value === null) {
      flaw(nameColumn, `\`${name}\` has no value`, `Write \`${name}=...\`.`);
      continue;
    }
    const read = readers[name](value);
    if ("wrong" in read) flaw(valueColumn, `the ${name} \`${value}\` ${read.wrong}`, read.hint);
    else values.set(name, read.value);
    if (name === "id") idColumn = valueColumn;
  }
  const isElsewhere = /[\s{[(]id=/.test(line.slice(from)); // after an open quote, or in brackets
  const isMisspelled = attributes.some(
    ({ name }) => !isName(name) && (nearest(name, cellAttributeNames) === "id" || name.startsWith("id")),
  );
  if (!values.has("id") && !isElsewhere && !isMisspelled) {
    const hint = "Add `id=...`. It is permanent, because saved work and recorded output belong to it.";
    flaws.push({ column: from - "cell".length + 1, message: "the cell has no id", hint });
  }
  return { cell: cellOf(values), recordsChoices: values.get("record") === "choices", idColumn, flaws };
}

/** Text of several words without quotes looks like one value and many attributes. It is one flaw. */
function joinWords(attributes: readonly Attribute[], flaws: Flaw[]): readonly Attribute[] {
  const place = attributes.findIndex(
    ({ name, isQuoted }) => (name === "title" || name === "expect-throws") && !isQuoted,
  );
  const text = attributes[place];
  const after = attributes.slice(place + 1);
  const end = after.findIndex(({ name, value }) => value !== null || isName(name));
  const words = end < 0 ? after : after.slice(0, end);
  if (text === undefined || text.value === null || words.length === 0) return attributes;
  const value = [text.value, ...words.map(({ name }) => name)].join(" ");
  const message = `the value of \`${text.name}\` has several words, but no quotes`;
  flaws.push({ column: text.valueColumn, message, hint: `Write \`${text.name}="${value}"\`.` });
  return attributes.filter((one) => !words.includes(one));
}

export type CellReading = {
  readonly cell: CellAttributes | null;
  /** Only lessons use this attribute: a notebook has no recordings. */
  readonly recordsChoices: boolean;
  readonly idColumn: number;
  readonly flaws: readonly Flaw[];
};

function cellOf(values: ReadonlyMap<string, unknown>): CellAttributes | null {
  const get = <T>(name: keyof typeof readers, otherwise: T) => (values.get(name) ?? otherwise) as T;
  const id = get<string | null>("id", null);
  if (id === null) return null;
  return {
    id,
    seed: get<number>("seed", defaults.seed),
    budget: get<number>("budget", defaults.budget),
    title: get<string | null>("title", null),
    expectThrows: get<string | null>("expect-throws", null),
    expectError: get<string | null>("expect-error", null),
    ...(values.get("code") === "folded" ? { isFolded: true } : {}),
    ...(values.get("code") === "below" ? { isBelow: true } : {}),
  };
}

/** The attributes of the HTML tags in a text that need not be valid. */
export type Attribute = {
  readonly at: number;
  readonly tag: string;
  readonly name: string;
  /** Without its quotes and braces; null if there is no equals sign. */
  readonly value: string | null;
  readonly written: string;
};

const tags = /<([a-z]\w*|DIV)\s[^<>]*/g;
const attributes = /\s([\w-]+)(?:\s*=\s*("[^"]*"|'[^']*'|\{[^{}]*\}|\S*))?/g;

export function* attributesIn(text: string): Generator<Attribute> {
  for (const { 0: whole, 1: tag = "", index: start } of text.matchAll(tags))
    for (const attribute of attributesOf(whole))
      yield { ...attribute, at: start + attribute.at, tag: tag.toLowerCase() };
}

/** The attributes of one tag, without its closing bracket. */
export const attributesOf = (tag: string): Omit<Attribute, "tag">[] =>
  [...tag.matchAll(attributes)].map(({ 0: written, 1: name = "", 2: value, index }) => ({
    at: index + 1,
    name,
    value: value === undefined ? null : unquoted(value),
    written: written.slice(1),
  }));

export const unquoted = (value: string): string => value.replace(/^[{"'`]+|[}"'`]{1,2}$/g, "");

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
    for (const { 0: written, 1: name = "", 2: value, index } of whole.matchAll(attributes))
      yield {
        at: start + index + 1,
        tag: tag.toLowerCase(),
        name,
        value: value === undefined ? null : unquoted(value),
        written: written.slice(1),
      };
}

export const unquoted = (value: string): string => value.replace(/^[{"'`]+|[}"'`]{1,2}$/g, "");

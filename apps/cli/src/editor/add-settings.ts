/** Adds settings to a file of the author: JSON that may have comments. It only inserts text, so every existing byte stays. */
import { getNodeValue, parseTree, type Node, type ParseError } from "jsonc-parser";

export type Settings = Readonly<Record<string, unknown>>;

/** What is wrong in a file, and on which line. */
export type Mistake = { readonly line: number; readonly message: string };

/** Adds the missing keys, and the missing items of lists. The author's own values stay. */
export function withSettings(file: Buffer, settings: Settings): Buffer | Mistake {
  // Each byte is one character, so comments in any encoding survive. We insert only ASCII.
  let text = file.toString("latin1");
  const eol = text.includes("\r\n") ? "\r\n" : "\n";
  const mistake = (offset: number, message: string) => ({
    line: text.slice(0, offset).split("\n").length,
    message,
  });
  const indent = /^[ \t]+(?=")/m.exec(text)?.[0] ?? "  ";
  const parse = (errors: ParseError[] = []) =>
    parseTree(text.replace(/^\xef\xbb\xbf/, "   "), errors, {
      allowTrailingComma: true,
      allowEmptyContent: true,
    });

  const errors: ParseError[] = [];
  const isEmpty = parse(errors) === undefined;
  if (errors[0]) return mistake(errors[0].offset, "this is not JSON in UTF-8");
  if (isEmpty) text += `${/(?:^|\n|\xbf)$/.test(text) ? "" : eol}{}${eol}`;

  const root = parse()!;
  if (root.type !== "object") return mistake(root.offset, "the settings are not in braces");
  for (const [key, value] of Object.entries(settings)) {
    const present = valueOf(root, key);
    if (Array.isArray(value) && present && present.type !== "array")
      return mistake(present.offset, `"${key}" is not a list`);
  }

  /** Inserts at the beginning, where no comma and no comment of another item is in the way. */
  function insert({ offset, children = [] }: Node, items: readonly string[], depth: number): void {
    if (items.length === 0) return;
    const [comment = ""] = /^[ \t]*\/\/[^\r\n]*/.exec(text.slice(offset + 1)) ?? [];
    const at = offset + 1 + comment.length;
    const lines = `\n${items.join(",\n")}${children.length > 0 ? "," : ""}`.replaceAll(
      "\n",
      eol + indent.repeat(depth),
    );
    const rest = /^[ \t]*\r?\n/.test(text.slice(at))
      ? ""
      : eol + indent.repeat(children.length > 0 ? depth : depth - 1);
    text = text.slice(0, at) + lines + rest + text.slice(at);
  }
  const asJson = (value: unknown) => JSON.stringify(value, null, indent);

  for (const [key, value] of Object.entries(settings).toReversed()) {
    const current = parse()!;
    const present = valueOf(current, key);
    if (present === undefined) insert(current, [`${asJson(key)}: ${asJson(value)}`], 1);
    else if (Array.isArray(value)) {
      const items = present.children!.map(getNodeValue);
      insert(present, value.filter((item) => !items.some((other) => isSame(item, other))).map(asJson), 2);
    }
  }
  return Buffer.from(text, "latin1");
}

/** If a key occurs twice, the last one counts. */
const valueOf = (object: Node, key: string) =>
  object.children!.findLast(({ children }) => children![0]!.value === key)?.children![1];

/** The address identifies a schema, because the author may have changed its files. */
const isSame = (ours: { url?: string }, theirs: { url?: string } | null) =>
  (ours.url ?? ours) === (theirs?.url ?? theirs);

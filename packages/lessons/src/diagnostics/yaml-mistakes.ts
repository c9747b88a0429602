/** Mistakes in front matter that YAML reports in its own terms, or that it accepts with another meaning. */

export type YamlMistake = {
  /** Both count from 1, from the beginning of the text. */
  readonly line: number;
  readonly column: number;
  readonly message: string;
  readonly hint: string;
};

/** A line with a key or an item of a list: what comes before the value, and the value. */
const entry = /^( *- +| *[\w-]+:(?: +|$))(.*)$/;

const validEscape = /\\(?:[0abefnrtvNLP_ "/\\\t]|[xuU](?=[\da-fA-F]{2}))/g;

/** At most one mistake for each line. Texts without these mistakes may still be wrong. */
export function yamlMistakes(text: string): readonly YamlMistake[] {
  const mistakes: YamlMistake[] = [];
  const lines = text.split("\n");
  let isBlock: RegExp | null = null; // the lines of a text after `|` or `>`
  let open: string | null = null; // the quote or bracket that an earlier line has opened
  let section = { isEmpty: false, indent: -1 }; // the last key at the margin, and the indentation of its items
  let last: { line: number; message: string } | undefined;
  for (const [place, line] of lines.entries()) {
    const report = (index: number, message: string, hint: string) => {
      // All lines of a list that is indented with tabs have the same mistake.
      if (last?.message !== message || last.line < place || index > line.search(/\S/))
        mistakes.push({ line: place + 1, column: index + 1, message, hint });
      last = { line: place + 1, message };
    };
    if (isBlock?.test(line) || line.trim() === "") continue;
    isBlock = null;
    if (open !== null) {
      if (line.includes(open)) open = null;
      continue;
    }
    const indent = line.search(/\S/);
    const isItem = /^ *- /.test(line);
    if (indent === 0 && !isItem) section = { isEmpty: /:\s*$/.test(line), indent: -1 };
    else if (isItem && section.indent < 0) section.indent = indent;
    if (/^<{7}/.test(line)) open = ">>>>>>>";
    const general =
      lineMistake(line) ??
      (isItem && indent !== section.indent
        ? ([
            indent,
            "this item is not below the one before it",
            "Indent all items of a list equally.",
          ] as const)
        : !isItem && indent > 0 && !section.isEmpty && /^ +[\w-]+: /.test(line)
          ? ([0, "this key is indented", "Remove the spaces before it."] as const)
          : null);
    if (general !== null) {
      report(...general);
      continue;
    }
    const [, before, value] = entry.exec(line) ?? [];
    if (before === undefined || value === undefined || value === "") continue;
    if (/^[|>][+-]?\d?\s*$/.test(value)) {
      isBlock = new RegExp(`^ {${/^ */.exec(line)![0].length + 1}}`);
      continue;
    }
    const rest = lines
      .slice(place + 1)
      .join("\n")
      .split(/^[\w-]+: /m, 1)[0]!;
    const closing = { '"': '"', "'": "'", "[": "]", "{": "}" }[value[0]!];
    if (closing !== undefined && !value.slice(1).includes(closing)) {
      if (rest.includes(closing)) open = closing;
      else
        report(
          before.length,
          `this \`${value[0]}\` is never closed`,
          `Write \`${closing}\` at the end of the value.`,
        );
      continue;
    }
    const flaw = valueMistake(value);
    if (flaw !== null)
      report(before.length + flaw.index, flaw.message, `Write \`${before.trim()} ${quoted(value)}\`.`);
  }
  return mistakes;
}

/** The index, the message and the hint of a mistake in the form of a line. */
function lineMistake(line: string): readonly [number, string, string] | null {
  const start = line.search(/\S/);
  if (/^ *\t/.test(line))
    return [0, "YAML does not allow a tab before a key or an item", "Indent the line with spaces."];
  if (/^(?:<{7}|={7}|>{7})/.test(line))
    return [
      0,
      "Git could not merge two versions of these lines",
      "Keep one of them, and remove the lines with marks.",
    ];
  if (/^\s*(?:\/\/|<!--|\/\*)/.test(line))
    return [start, "this is not a comment in YAML", "Begin the line with `# `."];
  const [, key, sign] = /^\s*([\w-]+)(:(?=[^\s:/])|\s*=)/.exec(line) ?? [];
  if (key !== undefined && sign === ":")
    return [start + key.length, `there is no space after \`${key}:\``, `Write \`${key}: ...\`.`];
  if (key !== undefined) return [start, `\`${key}\` is followed by \`=\``, `Write \`${key}: ...\`.`];
  const [, name] = /^([\w-]+):\s+-\s/.exec(line) ?? [];
  if (name !== undefined)
    return [
      line.indexOf("- "),
      `the list of \`${name}\` begins on the line of its name`,
      "Write each item on a line of its own: `  - ...`.",
    ];
  if (/^[^\s#:{}[\]"'-][^:]*$/.test(line))
    return [0, "this line has no key", "If it continues the line before, indent it."];
  const [mark] = /^\s+(?:[*•–+]\s|-(?=[^\s-]))/.exec(line) ?? [];
  if (mark !== undefined)
    return [start, "this is not an item of a list", "Begin each item with `- `, a hyphen and a space."];
  return null;
}

/** A value without quotes that YAML reads as something else than text, or one that ends at a quote inside it. */
function valueMistake(value: string): { readonly index: number; readonly message: string } | null {
  const [whole] = /^"(?:[^"\\]|\\.)*"|^'(?:[^']|'')*'/.exec(value) ?? [];
  const escape = whole?.startsWith('"') ? whole.replace(validEscape, "  ").indexOf("\\") : -1;
  if (escape >= 0) return { index: escape, message: "a backslash between double quotes must be doubled" };
  if (whole !== undefined)
    return /^\s*(?:#.*)?$/.test(value.slice(whole.length))
      ? null
      : { index: whole.length, message: "the value ends at the quote before this place" };
  if (/^[[{]/.test(value)) {
    const end = value.lastIndexOf(value[0] === "[" ? "]" : "}") + 1;
    return /^\s*(?:#.*)?$/.test(value.slice(end))
      ? null
      : { index: end, message: "the value ends at the bracket before this place" };
  }
  if (/^[@`%*&!,\]}|>]/.test(value))
    return {
      index: 0,
      message: `text that begins with ${value[0] === "`" ? "a backtick" : `\`${value[0]}\``} needs quotes`,
    };
  const colon = value.search(/:(?:\s|$)/);
  const comment = value.search(/(?:^|\s)#\S/);
  if (colon >= 0 && (comment < 0 || colon < comment))
    return { index: colon, message: "text with a colon and a space needs quotes" };
  return comment < 0
    ? null
    : { index: value.indexOf("#", comment), message: "YAML reads the text after this `#` as a comment" };
}

/** The value in double quotes, as an example. Long values are cut. */
function quoted(value: string): string {
  const bare = value.replace(/^(['"])(.*)\1$/, "$2").trim();
  const text = bare.length > 60 ? "..." : bare.replace(/\\?(["\\])/g, "\\$1");
  return `"${text}"`;
}

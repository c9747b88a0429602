/** The kinds of tokens that have their own color. */
export type TokenKind = "plain" | "comment" | "string" | "literal" | "keyword" | "function" | "type";

export type Token = { readonly kind: TokenKind; readonly text: string };

const toAlternatives = (words: string) => `(?:${words.replaceAll(" ", "|")})`;

const reserved = toAlternatives(
  "async await break case catch class const continue delete do else enum export extends finally for function if " +
    "implements import in instanceof interface keyof let new private protected public readonly return " +
    "satisfies static super switch this throw try typeof var void while yield",
);
const builtInTypes = toAlternatives("any bigint boolean never number object string symbol unknown");

/** A word begins here, and is not a member. Three dots spread a value. */
const wordStart = String.raw`(?<![\w$]|(?<!\.\.)\.)`;
/** An argument list, a type argument, or a function as the value of a name. */
const beforeFunction = String.raw`\(|<[\w, [\]|]{1,80}>\(|(?::| =) (?:async )?(?:\([^()\n]{0,200}\)(?::[^=\n]{1,80})?|\w+) =>`;

const kinds: readonly (readonly [Exclude<TokenKind, "plain">, readonly string[]])[] = [
  ["comment", [String.raw`\/\/[^\n]*`, String.raw`\/\*[^]*?(?:\*\/|$)`]],
  [
    "string",
    [
      String.raw`"(?:\\[^]|[^"\\\n])*"?`,
      String.raw`'(?:\\[^]|[^'\\\n])*'?`,
      // A slash where a value is due begins a regular expression.
      String.raw`\/(?<=(?:^|[\n(,=:!&|?>]|return) {0,40}\/)(?:\\.|\[(?:\\.|[^\]\\\n]){0,40}\]|[^/\\\n[]){1,200}\/[a-z]*`,
    ],
  ],
  [
    "literal",
    [
      String.raw`${wordStart}(?:\d[\w.]*|${toAlternatives("true false null undefined NaN Infinity")}(?![\w$]))`,
    ],
  ],
  [
    "keyword",
    [
      String.raw`${wordStart}${reserved}(?![\w$:])`,
      // These are also names in protocols: the sender, or the type of a message.
      String.raw`${wordStart}(?:default\b|from(?= ["'])|type(?= [A-Z{*_])|(?<=[\w)\]}"*] )(?<!const |let )(?:as|of)(?= [^=]))`,
    ],
  ],
  [
    "type",
    [
      String.raw`${wordStart}${builtInTypes}(?![\w$:.(])(?<=(?:[:|,]|=>|as|readonly) \w+|<\w+)`,
      String.raw`${wordStart}_?[A-Z][\w$]*(?![\w$.(:])`,
    ],
  ],
  ["function", [String.raw`(?<![\w$])[A-Za-z_$][\w$]*(?=${beforeFunction})`]],
];

const groups = kinds.map(([kind, forms]) => `(?<${kind}>${forms.join("|")})`);
const code = new RegExp([...groups, "[`{}]"].join("|"), "g");
/** From a backtick, or from the end of a `${…}`, to the next of them. */
const templatePart = /[`}](?:\\[^]|\$(?!\{)|[^`\\$])*(?:`|(?<opens>\$\{))?/y;

/** More colored tokens would make the page slow. */
const mostTokens = 10_000;

/**
 * Splits TypeScript into tokens for coloring; joined, they are the source. It uses patterns, because a grammar is too heavy for a
 * page, so it may take a constant for a type. After the `most` tokens, the rest is plain.
 */
export function tokenize(source: string, most = mostTokens): Token[] {
  const found: Token[] = [];
  /** For each open brace, whether it is that of a `${`. */
  const braces: boolean[] = [];
  let end = 0;
  const addPlainText = (start: number) => {
    if (start > end) found.push({ kind: "plain", text: source.slice(end, start) });
  };
  const add = (kind: TokenKind, { index, 0: text }: RegExpExecArray) => {
    addPlainText(index);
    found.push({ kind, text });
    end = index + text.length;
    code.lastIndex = end;
  };
  code.lastIndex = 0;
  while (found.length < most) {
    const match = code.exec(source);
    if (match === null) break;
    const [kind] = kinds.find(([name]) => match.groups![name] !== undefined) ?? [];
    if (kind !== undefined) add(kind, match);
    else if (match[0] === "{") braces.push(false);
    else if (match[0] === "`" || braces.pop() === true) {
      templatePart.lastIndex = match.index;
      const part = templatePart.exec(source)!;
      add("string", part);
      if (part.groups!["opens"] !== undefined) braces.push(true);
    }
  }
  addPlainText(source.length);
  return found;
}

/** Explains the first mistake in a text that should be JSON. The messages of `JSON.parse` often have no position. */
import { visit, type JSONVisitor } from "jsonc-parser";

export type JsonMistake = {
  readonly offset: number;
  readonly message: string;
  readonly hint: string;
  /** The text without this mistake, if the correction is certain. All lines keep their numbers. */
  readonly mended?: string;
};

type Token = { readonly offset: number; readonly text: string };

/** The first error of the parser, and what the parser had accepted until then. */
type Failure = {
  readonly found: Token;
  readonly previous: Token | undefined;
  readonly key: Token | undefined;
  /** The innermost bracket that is still open. */
  readonly open: Token | undefined;
  readonly expected: "key" | "colon" | "value" | "comma";
};

const mistake = (offset: number, message: string, hint: string): JsonMistake => ({ offset, message, hint });

/** Spaces take the place of the removed characters. */
const blank = (text: string, offset: number, length: number) =>
  text.slice(0, offset) +
  text.slice(offset, offset + length).replace(/./g, " ") +
  text.slice(offset + length);

const insertComma = (text: string, offset: number) =>
  text.slice(0, offset) + text.slice(offset).replace(/^ ?/, ",");

/** Finds the mistake; null if there is none, or if the text is nested too deeply to find it. */
export function jsonMistake(text: string): JsonMistake | null {
  if (text.trim() === "") return mistake(0, "the file is empty", "Write its content.");
  if (/^\s*```/.test(text))
    return mistake(0, "a fence of Markdown is around the file", "Remove the first line and the last one.");
  const failure = firstFailure(text);
  if (!failure) return null;
  return (
    splitWord(text, failure) ??
    foreignSign(text, failure.found.offset) ??
    innerQuote(text, failure) ??
    misplacedToken(text, failure) ??
    brokenToken(text, failure)
  );
}

function firstFailure(text: string): Failure | undefined {
  const token = (offset: number, length: number) => ({ offset, text: text.slice(offset, offset + length) });
  const brackets: Token[] = [];
  let failure: Failure | undefined;
  let previous: Token | undefined;
  let key: Token | undefined;
  let expected: Failure["expected"] = "value";
  const accept = (offset: number, length: number, next: Failure["expected"]) => {
    previous = token(offset, length);
    expected = next;
    return previous;
  };
  const close = (offset: number, length: number) => {
    if (length === 0) return; // the parser also announces an end when the text ends
    brackets.pop();
    accept(offset, length, "comma");
  };
  const visitor: JSONVisitor = {
    onObjectBegin: (offset, length) => void brackets.push(accept(offset, length, "key")),
    onArrayBegin: (offset, length) => void brackets.push(accept(offset, length, "value")),
    onObjectEnd: close,
    onArrayEnd: close,
    onObjectProperty(_, offset, length) {
      key = accept(offset, length, "colon");
    },
    onLiteralValue: (_, offset, length) => accept(offset, length, "comma"),
    onSeparator: (sign, offset, length) =>
      accept(offset, length, sign === "," && brackets.at(-1)?.text === "{" ? "key" : "value"),
    onError(_, offset, length) {
      failure ??= { found: token(offset, length), previous, key, open: brackets.at(-1), expected };
    },
  };
  try {
    visit(text, visitor, { disallowComments: true });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error; // thousands of open brackets overflow the stack
  }
  return failure;
}

/** The parser reads `3px` as a number and another token, and `true` with an odd space after it as one token. Authors see one word. */
function splitWord(text: string, { found, previous, expected }: Failure): JsonMistake | null {
  if (expected === "comma" && previous && wordAt(text, previous.offset).length > previous.text.length)
    return brokenWord(text, previous.offset);
  const keyword = /^(?:true|false|null)(?=\s)/.exec(found.text)?.[0];
  return keyword && expected === "value" ? foreignSign(text, found.offset + keyword.length) : null;
}

/** Something that other programs leave in a file, and that is wrong wherever it is. */
function foreignSign(text: string, offset: number): JsonMistake | null {
  const rest = text.slice(offset);
  if (/^[\s\u200B]/.test(rest))
    return mistake(
      offset,
      `the character ${codeAt(text, offset)} only looks like a space`,
      "Write normal spaces between values.",
    );
  const [comment] = /^(?:\/\*[^]*?\*\/|(?:\/[/*]|#).*)/.exec(rest) ?? [];
  if (comment !== undefined)
    return {
      ...mistake(offset, "JSON has no comments", "Remove the comment."),
      mended: blank(text, offset, comment.length),
    };
  if (/^(?:<{7}|={7}|>{7}|\|{7})/.test(rest))
    return mistake(
      offset,
      "Git could not merge two versions of these lines",
      "Keep one of them, and remove the lines with marks.",
    );
  return null;
}

/** A quote inside a text ends it, and the parser then misses a comma. */
function innerQuote(text: string, { previous, open, expected }: Failure): JsonMistake | null {
  if (expected !== "comma" || !open || !previous?.text.startsWith('"')) return null;
  const rest = /^.*/.exec(text.slice(endOf(previous)))![0];
  const nextItem = open.text === "{" ? /^\s*"[^",]+"\s*:|^\s+\w+:/ : /^\s|^"[^",\]]/;
  if (!rest.includes('"') || nextItem.test(rest) || /^\s*[:}\]]/.test(rest)) return null;
  return mistake(
    endOf(previous) - 1,
    "this quote ends the text, but more text follows",
    'Inside a text, write `\\"`, or quotation marks such as “ ” or « ». If the text should end earlier, add its closing quote.',
  );
}

/** A mistake in the brackets, commas and colons around the token. */
function misplacedToken(text: string, { found, previous, key, open, expected }: Failure): JsonMistake | null {
  const { offset } = found;
  if (!previous) return null;
  if (!open)
    return mistake(offset, "there is text after the end", "Remove it, or the bracket that closes too early.");
  if (key && expected === "colon")
    return mistake(offset, `there is no colon after ${key.text}`, `Write \`${key.text}: ...\`.`);
  if (key && previous.text === ":") {
    if (!/^[,}\]]?$/.test(found.text)) return null;
    return mistake(key.offset, `${key.text} has no value`, `Write \`${key.text}: ...\`, or remove it.`);
  }
  const close = open.text === "{" ? "}" : "]";
  if (found.text === "")
    return mistake(
      open.offset,
      `this \`${open.text}\` is never closed`,
      `Write \`${close}\` after its last value.`,
    );
  if (found.text === close)
    return {
      ...mistake(previous.offset, "there is a comma after the last value", "Remove it."),
      mended: blank(text, previous.offset, 1),
    };
  if (found.text === "}" || found.text === "]") {
    const line = text.slice(0, open.offset).split("\n").length;
    return mistake(
      offset,
      `\`${found.text}\` closes the \`${open.text}\` of line ${line}`,
      `Write \`${close}\`, or what is missing before it.`,
    );
  }
  if (found.text === ",") return mistake(offset, "there is no value before this comma", "Remove the comma.");
  if (found.text === ":" && open.text === "[")
    return mistake(
      offset,
      "a key cannot be in a list",
      "Write `]` before the key, or `{` and `}` around it and its value.",
    );
  if (expected === "comma")
    return {
      ...mistake(endOf(previous), "a comma is missing", "Write a comma between two values."),
      mended: insertComma(text, endOf(previous)),
    };
  return null;
}

const endOf = ({ offset, text }: Token) => offset + text.length;

/** A mistake in the key or the value itself. */
function brokenToken(text: string, { found, expected }: Failure): JsonMistake {
  const { offset } = found;
  const first = found.text.charAt(0);
  if (first === '"') return brokenString(found);
  if (/['`“”„‘’«»]/.test(first))
    return mistake(
      offset,
      `\`${first}\` is not a quote in JSON`,
      'Write text in straight double quotes: `"`.',
    );
  if (expected !== "key") return brokenWord(text, offset);
  const name = /^[\w-]+/.exec(text.slice(offset))?.[0];
  if (name === undefined) return mistake(offset, "a key is missing", 'Write `"key": value`.');
  return mistake(offset, `the key \`${name}\` has no quotes`, `Write \`"${name}"\`.`);
}

/** The parser reports the start of a string, so this function looks for the character. */
function brokenString({ offset, text }: Token): JsonMistake {
  const sound = /^"(?:[ -[\]-\uFFFF]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*/.exec(text)![0].length;
  const at = offset + sound;
  switch (text[sound]) {
    case undefined:
      return mistake(
        offset,
        "this text has no closing quote on its line",
        'Write `"` at its end. JSON has no texts of several lines.',
      );
    case "\t":
      return mistake(at, "there is a tab inside a text", "Write a space, or `\\t`.");
    case "\\":
      return mistake(at, "a backslash in JSON needs another one", "Write `\\\\`, or `/` in a path.");
    default:
      return mistake(at, `there is the control character ${codeAt(text, sound)} inside a text`, "Remove it.");
  }
}

const codeAt = (text: string, offset: number) =>
  `U+${text.charCodeAt(offset).toString(16).toUpperCase().padStart(4, "0")}`;

function brokenWord(text: string, offset: number): JsonMistake {
  const word = wordAt(text, offset);
  if (word === "")
    return mistake(
      offset,
      "a value is missing",
      "Write it, or remove the comma or the colon before this place.",
    );
  return mistake(
    offset,
    `\`${word}\` is not a value of JSON`,
    `Write \`${inJson.get(word) ?? `"${word}"`}\`.`,
  );
}

const wordAt = (text: string, offset: number) => /^[^\s,:{}[\]"]*/.exec(text.slice(offset))![0];

/** Values of Python and JavaScript. */
const inJson = new Map([
  ["True", "true"],
  ["False", "false"],
  ["None", "null"],
  ["undefined", "null"],
  ["NaN", "null"],
]);

import { maskCommentsAndTemplates, maskCommentsAndStrings } from "./mask.ts";
import { toPlace, type Place } from "./place.ts";

type Named = Place & { readonly name: string };

/**
 * Finds a handler in a cell's source: `["onMessage", "Ack"]` is the key `Ack` in the record at the key `onMessage`.
 * Null if there is none. It uses patterns, not a parser: of several such records it takes the last, which is usually
 * the one that the cell runs.
 */
export function locateHandler(source: string, handler: readonly string[]): Place | null {
  const code = maskCommentsAndStrings(source);
  const keys = handler.length === 1 ? findKeys(code) : findHandlers(code);
  const found = keys.findLast(({ name, at }) => name === handler.join(".") && isInRecord(code, at));
  return found === undefined ? null : toPlace(source, found.at);
}

/** What can come before a defined name. Only functions count in an indented line, because local variables would crowd the outline. */
const definitionStarts = [
  /\s*(?:export +)?(?:default +)?(?:async +)?function\b[ *]+/,
  /\s+async\b[ *]+(?!function\b)(?=[\w$]+[(<])/, // a method
  /(?:export +)?(?:default +)?(?:abstract +)?(?:(?:const +)?enum|const|let|var|class|type|interface) +/,
];
const definition = new RegExp(`^(${definitionStarts.map(({ source }) => source).join("|")})([\\w$]+)`);

/** The names that a source defines at the starts of its lines. */
const findDefinitions = (source: string): Named[] =>
  maskCommentsAndTemplates(source)
    .split("\n")
    .flatMap((text, at) => {
      const [, keyword, name] = definition.exec(text) ?? [];
      return name === undefined ? [] : [{ name, line: at + 1, column: keyword!.length + 1 }];
    });

/** The definitions and the handlers of a source, in their order. */
export function outlineSource(source: string): Named[] {
  const handlers = findHandlers(maskCommentsAndStrings(source)).map(({ name, at }) => ({
    name,
    ...toPlace(source, at),
  }));
  return [...findDefinitions(source), ...handlers].sort((a, b) => a.line - b.line);
}

/** All handlers, with names such as `init` and `onMessage.Ack`, and their offsets. */
function findHandlers(code: string): Key[] {
  return findKeys(code).flatMap((key) => {
    if (["init", "onRestart", "onRequest"].includes(key.name)) return isInRecord(code, key.at) ? [key] : [];
    const start = ["onMessage", "onTimer", "onChoice"].includes(key.name) ? findRecordStart(code, key) : null;
    if (start === null) return [];
    return findKeys(maskNestedBrackets(code, start)).map(({ name, at }) => ({
      name: `${key.name}.${name}`,
      at: start + at,
    }));
  });
}

type Key = { readonly name: string; readonly at: number };

/** The words that look like keys of a record: `name(`, `name:`, `"name":`, or `name` alone. */
const findKeys = (code: string): Key[] =>
  [...code.matchAll(/(?:^|[{,])\s*["']?([\w$-]+)["']?(?=\s*[(:,}])/dg)].map((match) => ({
    name: match[1]!,
    at: match.indices![1]![0],
  }));

/** The offset of the brace that opens the value of a key, which may be in a variable; null if the value is not a record. */
function findRecordStart(code: string, { name, at }: Key): number | null {
  const [written = "", value = name] = /^\w+["']?\s*:\s*(\{|\w+)/.exec(code.slice(at)) ?? [];
  if (value === "{") return at + written.length - 1;
  const variable = new RegExp(`\\bconst ${value}\\b[^=]*=\\s*\\{`).exec(code);
  return variable && variable.index + variable[0].length - 1;
}

/** The record that starts at an offset, with spaces in place of everything in further brackets. */
function maskNestedBrackets(code: string, start: number): string {
  let text = "{";
  for (let at = start + 1, depth = 1; at < code.length && depth > 0; at++) {
    text += depth === 1 ? code[at] : " ";
    depth += getDepthChange(code[at]!);
  }
  return text;
}

/** Whether the nearest bracket around an offset is a brace, and not that of a call or an array. */
function isInRecord(code: string, offset: number): boolean {
  let at = offset;
  let depth = 0;
  while (at > 0 && depth <= 0) {
    at--;
    depth += getDepthChange(code[at]!);
  }
  return code[at] === "{";
}

function getDepthChange(character: string): number {
  if ("{([".includes(character)) return 1;
  return "})]".includes(character) ? -1 : 0;
}

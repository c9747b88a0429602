/** Reads the text of a file with messages, and finds its first syntax error, or else all its mistakes. */
import { counted, isRecord, listed, type Message } from "@lightcone/base";
import { getNodeValue, type Node, parseTree } from "jsonc-parser";
import { isLanguageTag } from "./language-tag.ts";
import { syntaxProblem } from "../diagnostics/json.ts";
import { didYouMean } from "../diagnostics/nearest.ts";
import { asWarning, inFileOrder } from "../diagnostics/problem.ts";
import type { LessonProblem, Position } from "../model/ir.ts";
import {
  catalog,
  englishMessages,
  formsOf,
  placeholdersFor,
  placeholdersIn,
  pluralForms,
  splitKey,
} from "./catalog.ts";

/** A valid message of a file. Its key is a full one, such as "question.check". */
export type Entry = {
  readonly tag: string;
  readonly key: string;
  readonly message: Message;
  readonly at: Position;
};

export type MessageFile = {
  readonly tags: ReadonlyMap<string, Position>;
  readonly entries: readonly Entry[];
  readonly problems: readonly LessonProblem[];
  readonly warnings: readonly LessonProblem[];
};

type Mistake = Pick<LessonProblem, "message" | "hint">;
type Property = { readonly key: string; readonly value: Node; readonly offset: number };
type UnknownKey = { readonly key: string; readonly at: Position };
type Report = (offset: number, mistake: Mistake) => void;

export const formHint =
  'Write the language, and its messages by their keys: `{ "fr": { "question.check": "Vérifier" } }`.';

const areaNames: readonly string[] = catalog.map(({ name }) => name);

export function parseMessages(json: string, file: string): MessageFile {
  const tags = new Map<string, Position>();
  const entries: Entry[] = [];
  const problem = syntaxProblem(json, file);
  if (problem !== null) return { tags, entries, problems: [problem], warnings: [] };
  const problems: LessonProblem[] = [];
  const locate = createLocator(json);
  const report: Report = (offset, mistake) => void problems.push({ file, ...locate(offset), ...mistake });

  function reportRepeated(properties: readonly Property[]) {
    const offsets = new Map<string, number>();
    for (const { key, offset } of properties) {
      const first = offsets.get(key);
      if (first === undefined) offsets.set(key, offset);
      else
        report(offset, {
          message: `\`${key}\` occurs twice`,
          hint: `It is also in line ${locate(first).line}. Combine the two, or remove one.`,
        });
    }
  }

  const unknown: UnknownKey[] = [];
  const languages = listLanguages(parseTree(json)!, report);
  reportRepeated(languages);
  for (const language of languages) {
    const tag = language.key;
    tags.set(tag, locate(language.offset));
    const messages = listMessages(language, report);
    reportRepeated(messages);
    for (const { key, value, offset } of messages) {
      const english = englishMessages.get(key);
      if (english === undefined) {
        unknown.push({ key, at: locate(offset) });
        continue;
      }
      if (value.type === "object") reportRepeated(listProperties(value));
      const message = getNodeValue(value);
      const mistakes = findMistakes(tag, key, message, english);
      for (const mistake of mistakes) report(offset, mistake);
      // The parser's objects have no prototype, and React does not pass such objects to a page.
      if (mistakes.length === 0)
        entries.push({ tag, key, message: structuredClone(message), at: locate(offset) });
    }
  }
  return { tags, entries, problems: inFileOrder(problems), warnings: warnOfUnknownKeys(unknown, file) };
}

/** These are no errors, because an upgrade may have removed their messages. */
function warnOfUnknownKeys(unknown: readonly UnknownKey[], file: string): LessonProblem[] {
  const [first] = unknown;
  if (first === undefined) return [];
  const keys = unknown.map(({ key, at }) => `\`${key}\` (line ${at.line})`);
  const message = `Lightcone ignores ${counted(keys.length, "unknown key")}: ${listed(keys)}`;
  const hint = `${suggestKey(first.key)} If an upgrade has removed a message, delete its line.`;
  return [asWarning({ file, ...first.at, message, hint })];
}

function createLocator(text: string): (offset: number) => Position {
  const starts = [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)];
  let line = 0; // most offsets are close to the previous one
  return (offset) => {
    while (starts[line]! > offset) line--;
    while ((starts[line + 1] ?? Infinity) <= offset) line++;
    return { line: line + 1, column: offset - starts[line]! + 1 };
  };
}

/** Keys that begin with "@" are notes for the translator. */
const listProperties = (object: Node): Property[] =>
  (object.children ?? [])
    .map(({ children = [], offset }) => ({ key: String(children[0]!.value), value: children[1]!, offset }))
    .filter(({ key }) => !key.startsWith("@"));

function expectObject(name: string, { value, offset }: Omit<Property, "key">, report: Report): Property[] {
  if (value.type === "object") return listProperties(value);
  report(offset, { message: `${name} must be keys with values`, hint: formHint });
  return [];
}

function listLanguages(root: Node, report: Report): Property[] {
  const properties = expectObject("the translations", { value: root, offset: root.offset }, report);
  // Lines that were pasted outside the braces of their language are one mistake.
  const stray = properties.find(({ key }) => englishMessages.has(key));
  if (stray) report(stray.offset, { message: `\`${stray.key}\` is outside a language`, hint: formHint });
  const languages: Property[] = [];
  for (const property of properties) {
    const { key, offset } = property;
    if (isLanguageTag(key)) languages.push(property);
    else if (key !== "$schema" && !englishMessages.has(key))
      report(offset, {
        message: `\`${key}\` cannot be a key`,
        hint: `Begin with a language tag, such as "de" or "pt-BR". ${formHint}`,
      });
  }
  return languages;
}

/** The messages with their full keys. A file may also group messages by their areas. */
function listMessages(language: Property, report: Report): Property[] {
  return expectObject(`\`${language.key}\``, language, report).flatMap((property) => {
    if (!areaNames.includes(property.key)) return property;
    const grouped = expectObject(`\`${language.key}.${property.key}\``, property, report);
    return grouped.map((each) => ({ ...each, key: `${property.key}.${each.key}` }));
  });
}

function findMistakes(tag: string, key: string, value: unknown, english: Message): Mistake[] {
  const name = `\`${tag}.${key}\``;
  const known = placeholdersFor(english);
  const hint = `Write your text for "${formsOf(english).at(-1)}".`;
  if (typeof value === "string") {
    if (!isText(value)) return [{ message: `${name} cannot be empty`, hint }];
  } else if (!known.includes("{count}")) return [{ message: `${name} must be text`, hint }];
  else if (!isPlural(value)) {
    const forms = "It may have plural forms: `other`, and any of `zero`, `one`, `two`, `few` and `many`.";
    return [{ message: `${name} has the wrong form`, hint: `${hint} ${forms}` }];
  }
  const unknown = placeholdersIn(value).filter((placeholder) => !known.includes(placeholder));
  const brace = unknown.find((placeholder) => placeholder.length === 1);
  const advice = known.length === 0 ? "Remove it: this message has none." : `Use only ${listed(known)}.`;
  if (brace) return [{ message: `a \`${brace}\` in \`${key}\` is doubled, or has no partner`, hint: advice }];
  return unknown.map((each) => ({ message: `\`${each}\` is not a placeholder of \`${key}\``, hint: advice }));
}

const isText = (value: unknown) => typeof value === "string" && /\S/.test(value);

const isPlural = (value: unknown): value is Message =>
  isRecord(value) &&
  "other" in value &&
  Object.entries(value).every(([form, text]) => pluralForms.includes(form) && isText(text));

function suggestKey(fullKey: string): string {
  const [name, key] = splitKey(fullKey);
  const area = catalog.find((each) => each.name === name);
  if (area && englishMessages.has(key)) return `Move this line out of the braces of \`${name}\`.`;
  const meant = area ? didYouMean(key, Object.keys(area.english)) : didYouMean(name, areaNames);
  return `${meant}A key is an area and a name, such as \`question.check\`, and is never translated.`;
}

/** Makes the file that a translator translates. It has the form of `translations.json`, with one line for each message. */
import { counted, type Message } from "@lightcone/base";
import type { Loaded } from "../diagnostics/problem.ts";
import type { Course, LessonProblem } from "../model/ir.ts";
import { appliesTo, englishMessages, placeholdersFor, pluralForms } from "../translations/catalog.ts";
import { translatorNote } from "../translations/examples.ts";
import { keysByPriority } from "../translations/priority.ts";
import { readTranslationsFile } from "../translations/read-translations.ts";
import {
  describeMissing,
  type Files,
  howToUse,
  incompleteLanguages,
  todoFile,
  todoMarker,
  translationsFile,
  unusedWork,
} from "../translations/todo.ts";

type TodoPlan = {
  /** The file is kept if it may have a translator's work. */
  readonly change: "keep" | "remove" | { readonly text: string };
  /** Lines for the author, which are true after the change. */
  readonly advice: readonly string[];
  readonly warnings: readonly LessonProblem[];
};

type Section = { readonly tag: string; readonly keys: readonly string[] };

const instruction = `Replace each text that begins with ${todoMarker} with your translation. If the English is right as it is, remove only the marker and its space. Keep the keys and the {placeholders}, and put [brackets] around the matching words. Lines with @ are notes on the next message, and need no translation.`;

export async function planTodoFile(folder: Files, course: Course): Promise<Loaded<TodoPlan>> {
  const read = await readTranslationsFile(folder, course);
  if (!read.ok) return read;
  const { messages, entries } = read.value;
  const name = folder.nameOf(todoFile);
  const unused = await unusedWork(folder, entries);
  const warnings = [...read.value.warnings, ...unused];
  const incomplete = incompleteLanguages(course, messages, entries);
  const advice = incomplete.map((language) => `${describeMissing(language)}.`);
  if (unused.length > 0) {
    advice.push(`${name} stays as it is, because it may have work that is not in use yet.`);
    return { ok: true, value: { change: "keep", advice, warnings } };
  }
  if (incomplete.some(({ missing, absent }) => absent.size < missing.length))
    advice.push(
      `Translate the texts that begin with \`${todoMarker}\` in ${folder.nameOf(translationsFile)}.`,
    );

  // The messages of "fr" also serve "fr-CA", so nobody translates them twice.
  const tags = [...Object.keys(messages), ...incomplete.map(({ language }) => language)].sort(
    (a, b) => a.length - b.length,
  );
  const sections = [...new Set(tags)].flatMap((tag) => {
    const served = incomplete.filter(
      ({ language }) => tags.find((each) => appliesTo(each, language)) === tag,
    );
    const keys = keysByPriority.filter((key) => served.some(({ absent }) => absent.has(key)));
    return keys.length > 0 ? { tag, keys } : [];
  });
  if (sections.length === 0) return { ok: true, value: { change: "remove", advice, warnings } };
  advice.push(
    `${name} has ${counted(sections.flatMap(({ keys }) => keys).length, "message")} to translate, beginning with those that students see most.`,
    `Translate as many as you like, and ${await howToUse(folder)}.`,
  );
  return { ok: true, value: { change: { text: formatFile(sections) }, advice, warnings } };
}

function formatFile(sections: readonly Section[]): string {
  const properties = [
    formatProperty("$schema", "./.lightcone/translations.schema.json"),
    formatProperty("@", instruction),
    ...sections.map(formatSection),
  ];
  return `{\n  ${properties.join(",\n  ")}\n}\n`;
}

function formatSection({ tag, keys }: Section): string {
  const rules = new Intl.PluralRules([tag, "en"]);
  // French and Spanish have a further form for millions, for which `other` will do.
  const formsByCount = Array.from({ length: 201 }, (_, count) => rules.select(count));
  const lines = keys.flatMap((key) => {
    const note = translatorNote(key);
    const line = formatProperty(key, markUntranslated(englishMessages.get(key)!, formsByCount));
    return note === undefined ? line : [formatProperty(`@${key}`, note), line];
  });
  return `"${tag}": {\n    ${lines.join(",\n    ")}\n  }`;
}

function formatProperty(key: string, value: Message): string {
  const oneLine = JSON.stringify(value, null, 1).replace(/\n */g, " ");
  return `"${key}": ${oneLine}`;
}

/** The English message with the marker, in the plural forms of the other language. */
function markUntranslated(english: Message, formsByCount: readonly string[]): Message {
  const texts: Exclude<Message, string> = typeof english === "string" ? { other: english } : english;
  const other = `${todoMarker} ${texts.other}`;
  // "{count} nodes" needs no singular, but a language such as Polish has several plurals.
  const occurring = typeof english === "string" ? formsByCount.slice(2) : formsByCount;
  const forms = pluralForms.filter((form) => form !== "other" && occurring.includes(form));
  if (forms.length === 0 || !placeholdersFor(english).includes("{count}")) return other;
  const one = `${todoMarker} ${texts.one ?? texts.other}`;
  return { ...Object.fromEntries(forms.map((form) => [form, form === "one" ? one : other])), other };
}

/** Reads `translations.json`, with which a course replaces messages or adds a language. */
import { readText } from "../files/course-texts.ts";
import { asWarning, inFileOrder, type Loaded } from "../diagnostics/problem.ts";
import type { Course, LessonProblem } from "../model/ir.ts";
import { appliesTo, byArea, type OwnTranslations } from "./catalog.ts";
import { markupWarnings } from "./markup-warnings.ts";
import { type Entry, type MessageFile, parseMessages } from "./parse-messages.ts";
import {
  describeMissing,
  type Files,
  forgottenMarkers,
  incompleteLanguages,
  isMarked,
  todoFile,
  todoMarker,
  translationsFile,
  unusedWork,
  usedLanguages,
} from "./todo.ts";

type Translations = { readonly messages: OwnTranslations; readonly warnings: readonly LessonProblem[] };

/** The messages of a course. The warnings also say what is left to translate. */
export async function readTranslations(folder: Files, course: Course): Promise<Loaded<Translations>> {
  const read = await readTranslationsFile(folder, course);
  if (!read.ok) return read;
  const { messages, entries, warnings } = read.value;
  const counts = incompleteLanguages(course, messages, entries).map((incomplete) => {
    const next = entries.find((entry) => appliesTo(entry.tag, incomplete.language) && isMarked(entry));
    return asWarning({
      file: folder.nameOf(entries.length > 0 ? translationsFile : "course.json"),
      ...(next?.at ?? { line: 1, column: 1 }),
      message: describeMissing(incomplete),
      hint:
        incomplete.absent.size > 0
          ? `\`lightcone editor\` writes the messages to translate to ${folder.nameOf(todoFile)}.`
          : `Translate the texts that begin with \`${todoMarker}\`.`,
    });
  });
  const unused = await unusedWork(folder, entries);
  return { ok: true, value: { messages, warnings: [...warnings, ...counts, ...unused] } };
}

/** `entries` also has the messages that are marked as untranslated. */
export async function readTranslationsFile(
  folder: Files,
  course: Course,
): Promise<Loaded<Translations & { readonly entries: readonly Entry[] }>> {
  const file = folder.nameOf(translationsFile);
  const text = await readText(folder, translationsFile);
  if (!text.ok) return text;
  const parsed = parseMessages(text.value ?? "{}", file);
  const problems = [...parsed.problems, ...unusedLanguages(parsed, course, file)];
  if (problems.length > 0) return { ok: false, problems: inFileOrder([...problems, ...parsed.warnings]) };
  const { entries } = parsed;
  const warnings = [
    ...parsed.warnings,
    ...forgottenMarkers(entries, file),
    ...entries.flatMap((entry) => markupWarnings(entry, file)),
  ];
  return { ok: true, value: { messages: translatedMessages(parsed), entries, warnings } };
}

function translatedMessages({ tags, entries }: MessageFile): OwnTranslations {
  return Object.fromEntries(
    [...tags.keys()].map((tag) => {
      const translated = entries.filter((entry) => entry.tag === tag && !isMarked(entry));
      return [tag, byArea(Object.fromEntries(translated.map(({ key, message }) => [key, message])))];
    }),
  );
}

function unusedLanguages({ tags }: MessageFile, course: Course, file: string): LessonProblem[] {
  const used = ["en", ...usedLanguages(course)];
  return [...tags]
    .filter(([tag]) => !used.some((language) => appliesTo(tag, language)))
    .map(([tag, at]) => ({
      file,
      ...at,
      message: `neither the course nor a lesson has the language \`${tag}\``,
      hint: `Write \`"language": "${tag}"\` in course.json, or remove these messages.`,
    }));
}

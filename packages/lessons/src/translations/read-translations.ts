/** Reads `translations.json`, with which a course replaces messages or adds a language. */
import { counted, isRecord, listed, type Message } from "@lightcone/base";
import { z } from "zod";
import type { CourseFolder } from "../course/course-folder.ts";
import { isLanguageTag } from "../course/course-options.ts";
import { readText } from "../course/course-texts.ts";
import { textsOf } from "../course/course.ts";
import { entriesById } from "../course/entries-by-id.ts";
import { readJson, syntaxProblem } from "../diagnostics/json.ts";
import { asWarning, inFileOrder, type Loaded } from "../diagnostics/problem.ts";
import type { Course, LessonProblem } from "../text/ir.ts";
import {
  appliesTo,
  catalog,
  formsOf,
  missingComposed,
  type OwnTranslations,
  placeholdersFor,
  placeholdersIn,
} from "./catalog.ts";
import { isRetired, type Retired, retiredAreas, retiredKeys, retiredMessages } from "./retired.ts";

function messageSchema(english: Message) {
  const error = `Write your text for "${formsOf(english).at(-1)}".`;
  const text = z.string({ error }).regex(/\S/, { error });
  if (!placeholdersFor(english).includes("{count}")) return text;
  const form = text.optional();
  const forms = z.strictObject({ zero: form, one: form, two: form, few: form, many: form, other: text });
  return z.union([text, forms], {
    error: `${error} It may have plural forms: \`other\`, and any of \`zero\`, \`one\`, \`two\`, \`few\` and \`many\`.`,
  });
}

/** An object whose retired keys are dropped. An editor accepts the keys that match a pattern, but does not offer them. */
function objectIgnoring(retired: readonly string[], shape: z.ZodRawShape, error: string) {
  const object = z.strictObject(shape, { error });
  if (retired.length === 0) return object;
  const withoutRetired = (value: unknown) =>
    isRecord(value)
      ? Object.fromEntries(Object.entries(value).filter(([key]) => !retired.includes(key)))
      : value;
  const ignored = { description: "Lightcone no longer uses this, so you can remove it." };
  const patternProperties = { [`^(?:${retired.join("|")})$`]: ignored };
  return z.preprocess(withoutRetired, object.meta({ patternProperties }));
}

/** @internal The package has no types of zod. Most courses lack the file, so its large schema is made on demand. */
export function translationsSchema(retired = retiredMessages) {
  const areas = catalog.map(({ name, english }) => {
    const keys = Object.entries(english).map(([key, message]) => [key, messageSchema(message).optional()]);
    const error = `Write messages by their keys, such as \`{ "${Object.keys(english)[0]}": "..." }\`.`;
    return [name, objectIgnoring(retiredKeys(retired, name), Object.fromEntries(keys), error).optional()];
  });
  const whole =
    'Write the language, the area and the key: `{ "fr": { "question": { "check": "Vérifier" } } }`.';
  const id = `Begin with a language tag, such as "de" or "pt-BR". ${whole}`;
  return entriesById(
    objectIgnoring(retiredAreas(retired), Object.fromEntries(areas), whole),
    { id, whole },
    isLanguageTag,
  );
}

type TranslationsFile = { readonly messages: OwnTranslations; readonly warnings: readonly LessonProblem[] };
type Finding = { readonly path: readonly string[]; readonly message: string; readonly hint: string };

export async function readTranslations(
  folder: CourseFolder,
  course: Course,
  retired = retiredMessages,
): Promise<Loaded<TranslationsFile>> {
  const file = folder.nameOf("translations.json");
  const json = await readText(folder, "translations.json");
  if (!json.ok) return json;
  if (json.value === null) return { ok: true, value: { messages: {}, warnings: [] } };
  const read = parseTranslations(json.value, file, course, retired);
  if (read.ok || syntaxProblem(json.value, file) || isForLightcone(JSON.parse(json.value), retired))
    return read;
  const first = read.problems[0]!;
  const warning = asWarning({
    ...first,
    message: `this file has none of Lightcone's messages, so it is ignored: ${first.message}`,
    hint: `${first.hint} If the file has another purpose, rename it to end this warning.`,
  });
  return { ok: true, value: { messages: {}, warnings: [warning] } };
}

/** A course may have a file of this name for its own components. Ours names our schema, or has a message of any release. */
function isForLightcone(value: unknown, retired: Retired): boolean {
  if (!isRecord(value)) return false;
  if (String(value["$schema"]).endsWith(".lightcone/translations.schema.json")) return true;
  const isOurs = (area: string, key: string) =>
    isRetired(retired, area, key) || catalog.some(({ name, english }) => name === area && key in english);
  return Object.values(value)
    .filter(isRecord)
    .flatMap((areas) => Object.entries(areas))
    .some(([area, messages]) => isRecord(messages) && Object.keys(messages).some((key) => isOurs(area, key)));
}

function parseTranslations(
  json: string,
  file: string,
  course: Course,
  retired: Retired,
): Loaded<TranslationsFile> {
  const reading = readJson(json, translationsSchema(retired), { file, name: "the translations" });
  if (!reading.ok) return { ok: false, problems: inFileOrder(reading.problems) };
  const messages = reading.value as OwnTranslations;
  const used = [
    ...new Set(["en", ...[course, ...textsOf(course)].flatMap(({ language }) => language ?? [])]),
  ];
  const placed = ({ path, ...words }: Finding) => ({ file, ...reading.locate(path), ...words });
  const problems = [...unusedLanguages(messages, used), ...unknownPlaceholders(messages)].map(placed);
  if (problems.length > 0) return { ok: false, problems: inFileOrder(problems) };
  const warnings = used
    .flatMap((language) => incompleteAreas(messages, language))
    .map(placed)
    .map(asWarning);
  return { ok: true, value: { messages, warnings } };
}

function incompleteAreas(own: OwnTranslations, language: string): Finding[] {
  const composed = catalog.filter(({ isComposed }) => isComposed).map(({ name }) => name);
  const [path] = Object.keys(own)
    .filter((tag) => appliesTo(tag, language))
    .flatMap((tag) => composed.filter((name) => name in own[tag]!).map((name) => [tag, name]));
  const missing = missingComposed(language, own);
  if (path === undefined || missing.length === 0) return [];
  const quoted = (names: readonly string[]) => listed(names.map((name) => `\`${name}\``));
  const message = `some sentences of scenes stay English, because \`${language}\` lacks ${counted(missing.length, "message")} in the areas ${quoted(composed)}`;
  const hint = `A sentence is translated when all of its messages are. Continue with ${quoted(missing.slice(0, 5))}.`;
  return [{ path, message, hint }];
}

function unusedLanguages(own: OwnTranslations, used: readonly string[]): Finding[] {
  return Object.keys(own)
    .filter((tag) => !used.some((language) => appliesTo(tag, language)))
    .map((tag) => ({
      path: [tag],
      message: `neither the course nor a lesson has the language \`${tag}\``,
      hint: `Write \`"language": "${tag}"\` in course.json, or remove these messages.`,
    }));
}

function* unknownPlaceholders(own: OwnTranslations) {
  for (const [tag, areas] of Object.entries(own))
    for (const { name, english } of catalog)
      for (const [key, message] of Object.entries(areas[name] ?? {})) {
        const known = placeholdersFor(english[key]!);
        const unknown = placeholdersIn(message).find((placeholder) => !known.includes(placeholder));
        if (unknown === undefined) continue;
        yield {
          path: [tag, name, key],
          message:
            unknown.length === 1
              ? `a \`${unknown}\` in \`${name}.${key}\` is doubled, or has no partner`
              : `\`${unknown}\` is not a placeholder of \`${name}.${key}\``,
          hint: known.length === 0 ? "Remove it: this message has none." : `Use only ${listed(known)}.`,
        };
      }
}

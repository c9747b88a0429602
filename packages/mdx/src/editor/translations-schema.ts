/** The JSON Schema of `translations.json`. An editor offers `properties`, but only accepts `patternProperties`. */
import type { Area, Message } from "@lightcone/base";
import { catalog, englishMessages, formsOf, placeholdersFor, pluralForms } from "../translations/catalog.ts";
import { formHint } from "../translations/parse-messages.ts";
import type { JsonSchema } from "./schema-keys.ts";

const text: JsonSchema = { type: "string", pattern: "\\S" };
const notes = { "^@": { description: "A note for the translator, which Lightcone ignores." } };

export function translationsSchema(): JsonSchema {
  const forms = pluralForms.map((form) => [
    form,
    { ...text, description: `The text for the plural form "${form}".` },
  ]);
  const plural = { ...closedObject(Object.fromEntries(forms)), required: ["other"] };
  const patterns = catalog.map((area) => [`^${area.name}$`, areaSchema(area)]);
  return {
    $schema: "http://json-schema.org/draft-07/schema#",
    description: formHint,
    type: "object",
    properties: { $schema: { type: "string" } },
    patternProperties: notes,
    additionalProperties: {
      ...messagesSchema([...englishMessages]),
      patternProperties: { ...notes, ...Object.fromEntries(patterns) },
    },
    definitions: { counted: { anyOf: [text, plural] } },
  };
}

/** A file may also group messages by their areas. */
const areaSchema = ({ english }: Area): JsonSchema => ({
  ...messagesSchema(Object.entries(english)),
  patternProperties: notes,
});

const messagesSchema = (messages: readonly (readonly [string, Message])[]) =>
  closedObject(Object.fromEntries(messages.map(([key, english]) => [key, messageSchema(english)])));

const messageSchema = (english: Message): JsonSchema => ({
  description: formsOf(english).at(-1)!,
  ...(placeholdersFor(english).includes("{count}") ? { allOf: [{ $ref: "#/definitions/counted" }] } : text),
});

const closedObject = (properties: Record<string, JsonSchema>): JsonSchema => ({
  type: "object",
  properties,
  additionalProperties: false,
});

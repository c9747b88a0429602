import type { z } from "zod";

export type JsonSchema = z.core.JSONSchema.JSONSchema;

export type SchemaKey = {
  /** The names of the keys from the top, without positions in lists and names that authors choose: `parts.lessons.slug`. */
  readonly path: string;
  readonly schema: JsonSchema;
  readonly isRequired: boolean;
};

/** The keys that a JSON Schema defines, at any depth. */
export function keysOf(parent: JsonSchema, prefix = ""): SchemaKey[] {
  const { properties = {}, required = [], anyOf = [], items, additionalProperties } = parent;
  const own = Object.entries(properties as Record<string, JsonSchema>).flatMap(([name, schema]) => [
    { path: prefix + name, schema, isRequired: required.includes(name) },
    ...keysOf(schema, `${prefix}${name}.`),
  ]);
  const inner = [...anyOf, items, additionalProperties].flat().filter((each) => typeof each === "object");
  return [...own, ...inner.flatMap((each) => keysOf(each, prefix))];
}

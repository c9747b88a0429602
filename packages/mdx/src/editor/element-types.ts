/** Declares the elements of lessons for the language server of MDX, from the schemas and rules that check them. */
import type { z } from "zod";
import type { References } from "../references/references.ts";
import { rules } from "../lesson/element-problems.ts";
import { drillSchema, exerciseSchema, predictSchema, quizSchema } from "../exercises/schemas.ts";
import { textElements } from "../text/element-names.ts";
import { inputSchemas } from "../text/input-schemas.ts";
import { jsonSchemaOf } from "./json-schemas.ts";
import type { JsonSchema } from "./schema-keys.ts";

const schemas: Readonly<Record<string, z.ZodType>> = {
  ...inputSchemas,
  Exercise: exerciseSchema,
  Drill: drillSchema,
  Quiz: quizSchema,
  Predict: predictSchema,
};

const orSeveralIds = " | `${string},${string}`";

type Ids = Readonly<Record<string, readonly { readonly id: string }[] | undefined>>;

/** A declaration file. With the references of the course, it also offers their ids. */
export function elementTypes(references?: References): string {
  const elements = textElements.flatMap((name) => {
    const { properties = {}, required = [] } = attributesOf(name, references);
    const attributes = Object.entries(properties as Record<string, JsonSchema>).flatMap(([key, value]) => [
      ...(value.description === undefined ? [] : [`    /** ${value.description} */`]),
      `    ${key}${required.includes(key) ? "" : "?"}: ${typeOf(value)}${name === "Cite" && value.enum ? orSeveralIds : ""};`,
    ]);
    return [`  ${name}(attributes: {`, ...attributes, "  }): any;"];
  });
  return ["interface MDXProvidedComponents {", ...elements, "}", ""].join("\n");
}

/** The attributes of an element, as the schema of an object. */
export function attributesOf(name: string, references?: References): JsonSchema {
  const ids: Ids = { Cite: references?.works, Term: references?.definitions, Claim: references?.claims };
  return schemas[name] ? jsonSchemaOf(schemas[name]) : schemaOfRule(name, ids);
}

function schemaOfRule(name: string, ids: Ids): JsonSchema {
  const { attributes = [], needs: [needed, meaning] = [] } = rules[name] ?? {};
  const schemaOf = (attribute: string): JsonSchema => {
    if (attribute === "inText" || attribute === "ends") return { type: "boolean" };
    if (attribute === "id" && ids[name]?.length) return { enum: ids[name].map(({ id }) => id) };
    return attribute === needed ? { type: "string", description: `Write ${meaning}.` } : { type: "string" };
  };
  return {
    properties: Object.fromEntries(attributes.map((attribute) => [attribute, schemaOf(attribute)])),
    required: [...(needed === undefined ? [] : [needed]), ...(name in ids ? ["id"] : [])],
  };
}

function typeOf({ type, items, anyOf, enum: values, const: only }: JsonSchema): string {
  if (anyOf) return anyOf.map(typeOf).join(" | ");
  if (values ?? only) return (values ?? [only]).map((value) => JSON.stringify(value)).join(" | ");
  if (type === "array") return `(${typeOf(items as JsonSchema)})[]`;
  return [type ?? "unknown"].flat().join(" | ").replace("integer", "number");
}

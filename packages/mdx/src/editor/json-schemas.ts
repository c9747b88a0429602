/** JSON Schemas of the files that authors write, made from the schemas that read these files. */
import { z } from "zod";
import { bibliographySchema } from "../bibliography/bibliography.ts";
import { courseListSchema } from "../course/course-list.ts";
import { courseSchema } from "../course/course.ts";
import { glossarySchema } from "../references/glossary.ts";
import { furtherReadingSchema } from "../references/references.ts";
import { themeSchema } from "../theme/schema.ts";
import { courseDescriptions } from "./course-descriptions.ts";
import { keysOf, type JsonSchema, type SchemaKey } from "./schema-keys.ts";
import { translationsSchema } from "./translations-schema.ts";

/** The schemas by the names of their files, without `.json`. */
export const jsonSchemas = (): Readonly<Record<string, JsonSchema>> => ({
  course: describedCourse(),
  courses: jsonSchemaOf(courseListSchema),
  theme: jsonSchemaOf(themeSchema),
  translations: translationsSchema(),
  glossary: jsonSchemaOf(glossarySchema),
  bibliography: jsonSchemaOf(bibliographySchema),
  "further-reading": jsonSchemaOf(furtherReadingSchema),
});

/** All keys of `course.json` with their descriptions, in the order of the manual. */
export function courseKeys(): SchemaKey[] {
  const order = Object.keys(courseDescriptions);
  return keysOf(describedCourse()).sort((a, b) => order.indexOf(a.path) - order.indexOf(b.path));
}

function describedCourse(): JsonSchema {
  const course = jsonSchemaOf(courseSchema);
  for (const { path, schema } of keysOf(course)) describe(schema, courseDescriptions[path]);
  return course;
}

/**
 * Describes what an author may write, before defaults and transforms. A key without a description gets its error message, which says
 * what to write. Draft 7 is the newest version that all common editors support.
 */
export const jsonSchemaOf = (schema: z.ZodType): JsonSchema =>
  z.toJSONSchema(schema, {
    io: "input",
    target: "draft-7",
    override({ zodSchema, jsonSchema }) {
      describe(jsonSchema, jsonSchema.description ?? adviceOf(zodSchema));
    },
  });

function describe(schema: JsonSchema, description: string | undefined): void {
  if (description !== undefined) Object.assign(schema, { description, markdownDescription: description });
}

function adviceOf({ _zod: { def } }: z.core.$ZodTypes): string | undefined {
  if ("innerType" in def) return adviceOf(def.innerType as z.core.$ZodTypes);
  if (def.type === "pipe") return adviceOf(def.in as z.core.$ZodTypes);
  const advice = def.error?.({} as never);
  return typeof advice === "string" ? advice : undefined;
}

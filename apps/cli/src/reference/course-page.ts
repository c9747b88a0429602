/** The manual's reference of `course.json`. It has the types, defaults and descriptions that editors get. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { courseKeys, type JsonSchema, type SchemaKey } from "@lightcone/mdx/editor";
import { root } from "../folders.ts";

export const coursePageFile = join(root, "docs/course-json.md");

export const courseExample = readFileSync(join(import.meta.dirname, "course-example.json"), "utf8");

const introduction = [
  "<!-- From `npm run generate`. -->",
  "# `course.json`",
  "Look up any key of `course.json`, the file that lists your course's lessons, labs and assignments and holds its settings.",
  "## An example",
  "Only `title`, `description` and `parts` are required. This course also uses the optional keys:",
  `\`\`\`json\n${courseExample}\`\`\``,
  "## Settings of the course",
  "The file is strict JSON, without comments, and its paths are relative to its own folder. A key is optional unless it is listed as required. [Your editor](managing-a-course.md#your-editor) shows the descriptions below as you type.",
  "Colors, logos and fonts have a file of their own, [`theme.json`](themes-and-components.md#the-theme).",
];

/** The guides that show a key in use. The descriptions have no links, because an editor could not follow them. */
const guides: Readonly<Record<string, string>> = {
  parts:
    "[Use our lessons and labs](managing-a-course.md#use-our-lessons-and-labs), [Pictures of the parts](themes-and-components.md#pictures-of-the-parts) and [Rename](writing-lessons.md#rename)",
  labs: "[Labs](writing-labs.md)",
  assignments: "[Grade](grading.md)",
  syllabus: "[A syllabus](managing-a-course.md#a-syllabus)",
  defaultPlan: "[how readers follow it](tour.md#follow-a-plan)",
  language: "[Languages](languages.md)",
  shuffleOptions: "[Options that cannot be guessed](exercises.md#options-that-cannot-be-guessed)",
  rules: "[Editorial rules](writing-lessons.md#editorial-rules)",
  allowedHosts: "[Other hosts](lesson-syntax.md#other-hosts)",
};

/** The page in Markdown. Each top-level key has the anchor of its name. */
export function coursePage(): string {
  const keys = courseKeys();
  const sections = keys.filter(({ path }) => !path.includes(".")).flatMap((key) => section(key, keys));
  return `${[...introduction, ...sections].join("\n\n")}\n`;
}

function section(key: SchemaKey, all: readonly SchemaKey[]): string[] {
  const nested = all.filter(({ path }) => path.startsWith(`${key.path}.`));
  const guide = guides[key.path];
  return [
    `### \`${key.path}\``,
    `Type: ${factsOf(key)}.`,
    key.schema.description ?? "",
    nested.map(listItemOf).join("\n"),
    guide === undefined ? "" : `See ${guide}.`,
  ].filter((block) => block !== "");
}

function listItemOf(key: SchemaKey): string {
  const names = key.path.split(".");
  const indent = "  ".repeat(names.length - 2);
  return `${indent}- \`${names.at(-1)}\` (${factsOf(key)}): ${key.schema.description}`;
}

function factsOf({ schema, isRequired }: SchemaKey): string {
  const type = typeOf(schema);
  if (isRequired) return `${type}, required`;
  if (schema.default === undefined) return type;
  return `${type}, default \`${JSON.stringify(schema.default)}\``;
}

function typeOf(schema: JsonSchema, plural: "" | "s" = ""): string {
  const { type, anyOf = [], items, additionalProperties: values } = schema;
  if (schema.const !== undefined) return `\`${JSON.stringify(schema.const)}\``;
  if (type === undefined) return anyOf.map((each) => typeOf(each, plural)).join(" or ");
  if (type === "array") return `list${plural} of ${typeOf(items as JsonSchema, "s")}`;
  if (typeof values === "object") return `map${plural} from names to ${typeOf(values, "s")}`;
  return `${type}${plural}`;
}

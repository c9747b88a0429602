/** What the editor of an author needs to know about the files of a course. */
export { elementTypes } from "./element-types.ts";
export { courseKeys, jsonSchemas } from "./json-schemas.ts";
export type { JsonSchema, SchemaKey } from "./schema-keys.ts";
export { planTodoFile } from "./todo-file.ts";
export { todoFile, translationsFile } from "../translations/todo.ts";

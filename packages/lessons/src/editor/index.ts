/** What the editor of an author needs to know about the files of a course. */
export { elementTypes } from "./element-types.ts";
export { jsonSchemas } from "./json-schemas.ts";

/** The parts of notebooks that need no parser for Markdown. */
import "./without-eval.ts"; // before any schema is created

export type * from "./types.ts";
export { lessonOf, withDependencies } from "./dataflow.ts";
export { freeId, isNotebook, notebookMistake } from "./is-notebook.ts";
export { limits } from "./limits.ts";
export { decodeLink, encodeLink, isLink } from "./link.ts";

/** Notebooks: their files, their links, and their text as data. Everything here runs in a browser. */
export * from "./without-markdown.ts"; // first, because it configures zod
export { withSpaces } from "../files/decode-text.ts";
export { notebookOfLesson } from "./from-lesson.ts";
export { readFaults } from "./link-payload.ts";
export { looseBlocks, type LooseBlocks } from "./loose.ts";
export { readBlocks, readNotebook } from "./read.ts";
export { repairText } from "./repair-text.ts";
export { textTree } from "./text-tree.ts";
export { writeBlock, writeNotebook } from "./write.ts";
export { renameNotebookImports } from "./former-imports.ts";

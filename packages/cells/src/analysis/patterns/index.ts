/** Entry point for reading code with patterns, where the parser is not loaded or the reader is still typing. */
export { toSpaces, maskComments, maskCommentsAndTemplates } from "./mask.ts";
export { outlineSource, locateHandler } from "./handler-place.ts";
export { tokenizeLines } from "./lines.ts";
export { toOffset, type Place, toPlace } from "./place.ts";
export { type Token, tokenize } from "./tokens.ts";

/** Entry point for reading code with patterns, where the parser is not loaded or the reader is still typing. */
export { spaces, withoutComments, withoutLongText } from "./blanked.ts";
export { outlineOf, placeOfHandler } from "./handler-place.ts";
export { linesOf } from "./lines.ts";
export { offsetOf, type Place, placeAt } from "./place.ts";
export { type Token, tokens } from "./tokens.ts";

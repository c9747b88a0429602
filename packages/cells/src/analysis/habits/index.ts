/** Recognizes mistakes that come from habits in Python or Java, and says what to write in TypeScript. */
export { addExpectedTypes } from "./expected-types.ts";
export { type LanguageHint, findLanguageHints } from "./hints.ts";

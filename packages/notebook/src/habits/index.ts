/** Recognizes mistakes that come from habits in Python or Java, and says what to write in TypeScript. */
export { withExpectedTypes } from "./expected-types.ts";
export { type LanguageHint, languageHints } from "./hints.ts";

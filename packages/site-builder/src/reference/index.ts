/** The data of the API reference, and the means to check it. */
export { ts } from "../cell-modules/compiler.ts";
export { exportsOf, programOf } from "../cell-modules/module-exports.ts";
export { referenceOf } from "./extract.ts";
export { missingExamples } from "./missing-examples.ts";
export type { EntryPoint, Item, Member } from "./model.ts";

import { testLint } from "./lint-cases.ts";

const source = "packages/simulation/src/*.ts";
const joined = "export const [a, b] = [1, 2];";

testLint([
  [source, joined, "one declaration for each variable"],
  [source, "export const x = { ...{ a: 1 } };", "no-useless-spread"],
  [source, "export const f = (g: () => void) => (g(), 2);", "two statements"],
  [source, "export const [a] = [...new Set([1])];"],
  [source, "for (let i = 0, j = 9; i < j; i++, j--) continue;"],
  ["apps/cli/build/*.mjs", joined, "one declaration for each variable"],
  ["content/lessons/a/exercises/*/solution.ts", joined],
  ["content/labs/a/stages/*/reference.ts", joined],
]);

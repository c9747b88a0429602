import { testLint } from "./lint-cases.ts";

const source = "packages/sandbox/src/*.ts";
const testFile = "packages/sandbox/src/*.test.ts";
const expectedError = "// @ts-expect-error It is a number.\nexport const a: string = 1;";
const directive = "// eslint-disable-next-line @typescript-eslint/no-explicit-any -- a reason";

testLint([
  [source, "new Array(1, 2);", "no-array-constructor"],
  [source, "1 + 1;", "no-unused-expressions"],
  [source, "const a = 1;", "no-unused-vars"],
  [source, "const _a = 1;", "no-unused-vars"],
  [source, "export const f = ({ a, ...rest }, _b) => rest;"],
  ["content/lessons/a/exercises/*/start.ts", "const a = 1;"],
  [source, "export var a = 1;", "no-var"],
  [source, "let a = 1; f(a);", "prefer-const"],
  [source, "export function f() { return arguments; }", "prefer-rest-params"],
  [source, "f.apply(undefined, list);", "prefer-spread"],
  [source, "// @ts-ignore\nf();", "ban-ts-comment"],
  [source, 'import { A } from "./a.ts"; export type B = A;', "consistent-type-imports"],
  [source, "export enum E { A = 1, B = 1 }", "no-duplicate-enum-values"],
  [source, "export type A = {};", "no-empty-object-type"],
  [source, "export type A = any;", "no-explicit-any"],
  [source, "f(a!!);", "no-extra-non-null-assertion"],
  [source, "export interface A { new (): A }", "no-misused-new"],
  [source, "export namespace A {}", "no-namespace"],
  [source, "f(a?.b!);", "no-non-null-asserted-optional-chain"],
  [source, 'require("./a.ts");', "no-require-imports"],
  [source, "export function f() { const self = this; return self; }", "no-this-alias"],
  [source, "export type A<T extends unknown> = T[];", "no-unnecessary-type-constraint"],
  [source, "interface A { a: 1 } class A {} f(A);", "no-unsafe-declaration-merging"],
  [source, "export type A = Function;", "no-unsafe-function-type"],
  [source, "export type A = String;", "no-wrapper-object-types"],
  [source, "f(1 as 1);", "prefer-as-const"],
  ["packages/sandbox/src/*.d.ts", "export declare module A {}", "namespace"],
  [source, '/// <reference path="./a.d.ts" />', "triple-slash-reference"],

  // The category `correctness` covers sources, scripts and tests. An exempt file is exempt from only one rule.
  [source, "export const has = (a) => a === NaN;", "use-isnan"],
  [testFile, "await Promise.all([await f(), g()]);", "no-await-in-promise-methods"],
  ["packages/tools/config/bin/*.mjs", 'new Error("never thrown");', "missing-throw"],
  ["packages/simulation/src/trace/table.ts", "f(new Array(3));"],
  ["packages/simulation/src/engine/network.ts", "export const has = (a) => a === NaN;", "use-isnan"],
  ["packages/simulation/src/trace/*.ts", "f(new Array(3));", "no-new-array"],
  ["packages/components/src/*.tsx", "export const A = ({ list }) => list.map((a) => <b>{a}</b>);", "jsx-key"],
  [
    "packages/components/src/*.tsx",
    'import { useEffect } from "react"; export function useA(a) { useEffect(() => f(a), []); }',
    "exhaustive-deps",
  ],

  // A comment that disables a rule must be needed.
  [source, `${directive}\nexport type A = any;`],
  [source, `${directive}\nexport type A = 1;`, "Unused"],

  // A test cannot assert anything about types.
  [testFile, 'export { expectTypeOf } from "vitest";', "The compiler does not read tests"],
  [testFile, expectedError, "ban-ts-comment"],
  ["packages/sandbox/src/*.test-d.ts", expectedError],
]);

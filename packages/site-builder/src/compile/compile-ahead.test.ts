import { expect, test } from "vitest";
import { withParentheses, withPlainSentinels } from "./compile-ahead.mjs";

const bundle = (...modules: readonly string[]) =>
  `(globalThis.TURBOPACK||(globalThis.TURBOPACK=[])).push([document.currentScript,${modules.join()}]);`;

test("each module of a bundle stands in parentheses, once", () => {
  const ahead = bundle("7,((e,t)=>{t(()=>e)})", "8,9,(function(e){})");
  expect(withParentheses(bundle("7,(e,t)=>{t(()=>e)}", "8,9,function(e){}"))).toBe(ahead);
  expect(withParentheses(ahead)).toBe(ahead);
});

test("what is no bundle stays as it is", () => {
  for (const script of ["", "const a=[()=>1];a.map(e=>e())", "(()=>{let e=1})();"])
    expect(withParentheses(script)).toBe(script);
});

test("an error that a module creates at its start has no stack, and other errors keep theirs", () => {
  const module = 'e=>{var a=Error("signal"),b=()=>Error("mistake");e.push(a,b())}';
  const [list, errors] = [[], []];
  new Function("list", withPlainSentinels(`list.push([1,${module}])`))(list);
  list[0][1](errors);
  expect(errors.map((error) => [error instanceof Error, error.message, typeof error.stack])).toEqual([
    [true, "signal", "undefined"],
    [true, "mistake", "string"],
  ]);
});

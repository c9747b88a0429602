import { expect, test } from "vitest";
import { toyLibrary } from "../../test/toy-library.ts";
import { compileChain } from "./compiled-chain.ts";
import { executeChain } from "./execute-chain.ts";

const chainOf = (source: string) => [{ id: "cell", source }];
const run = (source: string, compiled = compileChain(chainOf(source))) =>
  executeChain(
    { chain: chainOf(source), compiled, seed: 1, budget: 10 },
    { library: toyLibrary, realm: globalThis },
  );

test("a compiled chain is not parsed again", () => {
  const { outputs } = run("no parser accepts this", compileChain(chainOf("6 * 7")));
  expect(outputs).toEqual([{ kind: "value", text: "42" }]);
});

test("an error in compiled code has the column of its source", () => {
  const line = "[1].map((n: number) => { for (const each of [n]) missing(each); })";
  expect(run(`const first = 1;\n${line}`).error).toMatchObject({
    line: 2,
    column: line.indexOf("missing") + 1,
  });
});

test("the compiler leaves a syntax error to the run", () => {
  expect(compileChain(chainOf("const"))).toBeUndefined();
  expect(run("const").error).toMatchObject({ kind: "syntax", line: 1 });
});

import { expect, test } from "vitest";
import { orderProblems } from "./folder-order.ts";

const folders = ["low", "high", ".", "index.ts"];
const upward = [expect.stringContaining("from a higher folder")];

test.each([
  ["low/a.ts", 'import { b } from "../high/b.ts";'],
  ["low/a.ts", 'import "../high/b.ts";'],
  ["low/a.ts", 'export * from "../high/b.ts";'],
  ["low/a.ts", 'import b from "../high/b.json" with { type: "json" };'],
  ["low/a.ts", 'await import(\n  "../high/b.ts"\n);'],
  ["low/inner/a.ts", 'import type {\n  B,\n} from "../../high/b.ts";'],
  ["high/b.ts", 'import { load } from "../load.ts";'],
  ["load.ts", 'import { a } from "./index.ts";'],
])("%s with %j is rejected", (path, text) => {
  expect(orderProblems({ path, text }, folders)).toEqual(upward);
});

test.each(["../low/a.ts", "./inner/c.ts", "zod"])("a module in the higher folder may import %s", (name) => {
  expect(orderProblems({ path: "high/b.ts", text: `import "${name}";` }, folders)).toEqual([]);
});

test("a new folder needs a place in the order", () => {
  expect(orderProblems({ path: "new/a.ts", text: "" }, folders)).toEqual([
    expect.stringContaining("add its folder"),
  ]);
});

test("`allowsOnDemand` covers only the types of a module that is loaded on demand", () => {
  const check = (text: string) =>
    orderProblems({ path: "low/a.ts", text }, folders, { allowsOnDemand: true });
  const types = 'import type { B } from "../high/b.ts";\n';
  const load = 'await import("../high/b.ts");';
  expect(check(types + load)).toEqual([]);
  expect(check(types)).toEqual(upward);
  expect(check(`import { b } from "../high/b.ts";\n${load}`)).toEqual(upward);
});

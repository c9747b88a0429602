import { expect, test } from "vitest";
import { foldedImports } from "./folded-imports.ts";

test("the imports at the top of a cell are folded with the blank line after them", () => {
  const source = 'import { a } from "a";\nimport {\n  b,\n} from "b";\n\nif (a)\n  b();';
  expect(foldedImports(source)).toEqual({ lines: 5, hasTypes: false });
});

test.each([
  ["type A = {\n  b: 1;\n};\ninterface B {}\n\ntype C = 1;\na;", 6, true],
  ["\ntype A = 1;\n\na;", 2, false],
  ["// Why.\ntype A = 1;\n\na;", 1, false],
  ["type A = 1;\nb();\n\na;", 1, false],
  ["type A = 1; const b = 1;\n\na;", 1, false],
  ["type A = {\n\n};\na;", 1, false],
  ["type A = 1;", 1, false],
])("with %j after the imports, %i lines are folded", (rest, lines, hasTypes) => {
  expect(foldedImports(`import { a } from "a";\n${rest}`)).toEqual({ lines, hasTypes });
});

test.each(['import "a";', "a;", 'import "a"; a;', 'a;\nimport "a";', "/* b */\nimport {"])(
  "nothing is folded in %j",
  (source) => {
    expect(foldedImports(source)).toBeUndefined();
  },
);

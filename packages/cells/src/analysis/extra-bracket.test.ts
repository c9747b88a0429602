import { expect, test } from "vitest";
import { parseCell } from "./parse-cell.ts";

function problemOf(source: string) {
  const parsed = parseCell(source);
  if (parsed.ok) throw new Error(`This has no mistake: ${source}`);
  return parsed.problem;
}

const names = { "}": "brace", ")": "parenthesis", "]": "bracket" };

// In each source, ▸ marks the extra bracket.
test.each([
  ["before a return", "function f(a) {\n  if (a) {\n    return 1;\n  }\n  ▸}\n  return 2;\n}"],
  ["outdented by the editor", "function f(a) {\n  if (a) {\n    g();\n  }\n▸}\n  g();\n}"],
  ["indented like the block", "function f(a) {\n  if (a) {\n    g();\n    ▸}\n  }\n  g();\n}"],
  ["before an await", "async function f(a) {\n  if (a) { g(); }▸}\n  await g();\n}"],
  ["before a catch", "function f() {\n  try {\n    g();\n    ▸}\n  } catch {\n    h();\n  }\n}"],
  ["before an else", "if (a) {\n  g();\n}\n▸} else {\n  h();\n}"],
  ["in a method", "f<A, B>({\n  m() {\n    if (a) {\n    }\n    ▸}\n    g();\n  },\n  n() {},\n});"],
  ["in the first of two functions", "function f() {\n  g();\n}\n▸}\nfunction g() {\n  h();\n}"],
  ["at the end", "function f() {\n  return 1;\n}\n▸}"],
  ["without any indentation", "function f(a) {\nif (a) {\ng();\n}\n▸}\nreturn 2;\n}"],
  ["beside brackets in texts", 'function f() {\n  g("}", `${a}}`, /}/); // }\n  ▸}\n  return 2;\n}'],
  ["twice", "function f(a) {\n  if (a) {\n  }\n  ▸}\n  if (a) {\n  }\n  }\n  return 2;\n}"],
  ["with a parenthesis", "function f() {\n  g(() => {\n    h();\n  });\n  ▸});\n  return 2;\n}"],
  ["before another mistake", "function f() {\n  if (a) {\n  }\n  ▸}\n  return 2;\n}\nconst b = ;"],
  ["whose partner is missing", "function f()\n  return 2;\n▸}"],
  ["after a call", "function f() {\n  g(h(1))▸);\n  return 2;\n}"],
  ["in a condition", "function f() {\n  if (g(a)▸) && b) {\n    h();\n  }\n}"],
  ["in a callback", "f(() => {\n  g(1)▸);\n  h();\n});"],
  ["after the last call", "f(1)▸)"],
  ["after an index", "function f() {\n  return a[0]▸];\n}"],
  ["in an argument", "f([1, 2]▸], 3);"],
  ["in a table", "const a = [\n  [1, 2]▸],\n  [3, 4],\n];"],
])("[RULE-5] an extra bracket is called one, at its place: %s", (_, marked) => {
  const [before = "", after = ""] = marked.split("▸");
  const lines = before.split("\n");
  const bracket = after[0] as keyof typeof names;
  expect(problemOf(before + after)).toMatchObject({
    line: lines.length,
    column: lines.at(-1)!.length + 1,
    message: `There is an extra ${names[bracket]}, \`${bracket}\`.`,
  });
});

test.each([
  ["f(1];", "A `)` is missing before `]`."],
  ["if a) {\n  g();\n}", "Unexpected `a`."],
  ["const a = ;\nf(1));", "Unexpected `;`."],
  ["function f() {}\nreturn 1;", "'return' outside of function."],
])("[RULE-5] another mistake is not called an extra bracket: %j", (source, message) => {
  expect(problemOf(source).message).toBe(message);
});

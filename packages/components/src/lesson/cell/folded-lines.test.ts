import { expect, test } from "vitest";
import { foldedLinesOf } from "./folded-lines.ts";

const original = 'import { half } from "toy";\n\nhalf(8);';
const imports = { lines: 2 };
const errorAt = (line: number) => [{ line, column: null, message: "It fails." }];

test.each([
  ["the lesson's code", original, 2],
  ["an edit below the imports", original.replace("8", "9"), 2],
  ["an edit of the imports", original.replace("half }", "half, third }"), 0],
  ["an edit of the blank line", original.replace("\n\n", "\n// mine\n"), 0],
  ["a pasted copy", original.replace("half(8);", original), 0],
  ["a pasted copy below a comment", original.replace("half(8);", `// mine\n${original}`), 0],
  ["an import at the end", `${original}\nimport type { Toy } from "toy";`, 0],
  ["the word in a comment and in a string", `${original} // import it\n\`\nimport it\`;`, 2],
  ["the first letters of `important`", `${original}\nimport`, 2],
  ["a program without imports", "1;\n2;\n3;", 0],
])("only unchanged lines are hidden: %s", (_, source, lines) => {
  expect(foldedLinesOf({ source, original }, imports, [])).toBe(lines);
});

test("an error shows the imports only if it is in them", () => {
  const texts = { source: original, original };
  expect(foldedLinesOf(texts, imports, errorAt(1))).toBe(0);
  expect(foldedLinesOf(texts, imports, errorAt(3))).toBe(2);
});

import { expect, test } from "vitest";
import { normalizeSource, isSameProgram } from "./normalize.ts";

test.each([
  ["comments", "f(1); // one", "/* first */ f(/** it */ 1);"],
  ["a formatter's changes", "const f = x => g('a', [x,])", 'const f = (x) =>\n  (g("a", [x]));;\n'],
  ["types", "const a: Map<string, Set<1>> = b! / 2 // c/d", "const a: Map< string, Set<1> > = b!/2;"],
  ["line ends and a byte order mark", "f(`a\nb`, 1n);\n", "\uFEFFf(`a\r\nb`, 1n);\r\n"],
  ["a comment in a template's code", "`${a /* b */}`", "`${ a }`"],
  ["the layout of code that does not parse", "if (a { f('b'); } // c", 'if (a {\r\n  f("b")\r\n}'],
  ["the line ends after an open string", 'f(); g("a\nb', '\uFEFFf()\r\ng("a\r\nb\r\n'],
])("two programs are the same in spite of %s", (_, one, other) => {
  expect(isSameProgram(one, other)).toBe(true);
});

test.each([
  ["an address", 'fetch("http://a/x")', 'fetch("http://a/y")'],
  ["a template", "fetch(`http://a/${b}`)", "fetch(`http://a/${c}`)"],
  ["what looks like a comment in a string", 'f("/* a */")', 'f("/* b */")'],
  ["a space or a semicolon in a string", 'f("a; b")', 'f("ab")'],
  ["a regular expression", String.raw`/https?:\/\//.test(a)`, String.raw`/https?:\/\//.test(b)`],
  ["a space in a regular expression", "/a b/", "/ab/"],
  ["parentheses that matter", "(a + b) * c", "a + b * c"],
  ["a semicolon that matters", "if (a); b();", "if (a) b();"],
  ["a line break that matters", "() => { return\n a }", "() => { return a }"],
  ["a hole in a pattern", "const [, a] = b", "const [a] = b"],
  ["fields with the names of positions", "f({ start: 1 })", "f({ end: 1 })"],
  ["a string in code that does not parse", 'fetch("http://a/x"', 'fetch("http://a/y"'],
  ["the text after an open string", 'fetch("http://a/x)', 'fetch("http://a/y)'],
])("two programs differ by %s", (_, one, other) => {
  expect(isSameProgram(one, other)).toBe(false);
});

test("only a text without code is normalized to nothing", () => {
  expect(normalizeSource("// Later.\n;")).toBe("");
  expect(normalizeSource("# Later.")).not.toBe("");
  expect(normalizeSource("[".repeat(50_000))).not.toBe("");
});

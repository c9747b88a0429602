/** Plants syntax errors into the labs' starters and solutions, and compares their lines with those of TypeScript's parser. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { expect, test } from "vitest";
import { readModule } from "@lightcone/cells/labs";
import { transpile } from "@lightcone/cells/runtime";

const labs = join(import.meta.dirname, "../../../../content/labs");

/** The text to find, and its replacement. */
const mistakes = [
  [/\](?=[;,])/g, ""],
  [/\)(?=[;,\]])/g, ""],
  [/ \}(?=[;,)\]])/g, ""],
  [/^ +\}$/gm, ""],
  [/(?<=\w)"/g, ""],
  [/(?<=\]), (?=\w)/g, " "],
  [/ => /g, " => => "],
  [/(?<=const \w+) = /g, " = * "],
  [/return \[/g, "return [("],
];

function linesOfTypeScript(text: string): number[] {
  const file = ts.createSourceFile("answer.ts", text, ts.ScriptTarget.Latest);
  return file.parseDiagnostics.map(({ start }) => file.getLineAndCharacterOfPosition(start).line + 1);
}

function compareLines(path: string, placesPerMistake: number) {
  const text = readFileSync(join(labs, path), "utf8");
  let compared = 0;
  for (const [pattern, replacement] of mistakes) {
    const places = [...text.matchAll(pattern)];
    const stride = Math.ceil(places.length / placesPerMistake);
    for (const { 0: found, index } of places.filter(
      (_, place) => (places.length - 1 - place) % stride === 0,
    )) {
      const broken = text.slice(0, index) + replacement + text.slice(index + found.length);
      const [theirs] = linesOfTypeScript(broken);
      if (theirs === undefined) continue; // the change is in a comment
      const planted = text.slice(0, index).split("\n").length;
      const problem = readModule(broken);
      const about = `${path}:${planted} "${found}": ${problem.message} ${problem.hint} TypeScript says line ${theirs}.`;
      expect(problem.line, about).toBeGreaterThanOrEqual(Math.min(planted, theirs));
      expect(problem.line, about).toBeLessThanOrEqual(Math.max(planted, theirs));
      compared += 1;
    }
  }
  expect(compared).toBeGreaterThan(3);
}

test("a mistake in the starter of Raft is reported no further from its line than by TypeScript", () => {
  compareLines("raft/start.ts", 2);
});

test.each(readdirSync(labs))(
  "a mistake in the starter or solution of %s is reported near its line",
  { tags: "deep" },
  (lab) => {
    compareLines(`${lab}/start.ts`, 12);
    compareLines(`${lab}/solution.ts`, 12);
  },
);

test.each([
  ["f<A, B>({\n  a: 1,\n  b: [1, 2;\n});", 3, "A `]` is missing before `;`."],
  ["f<A, B>(() =>\n  g<C[], D>({\n    a: 1 2,\n  }));", 3, "Unexpected `2`."],
  ["new Map<string, number>([\n  ['a', 1],\n  ['b, 2],\n]);", 3, "Unterminated string"],
  ["f?.<A, B>(\n  1,\n  * 2);", 3, "Unexpected `*`."],
  ["f<A, B>`\n\n${1 +}`;", 3, "Unexpected `}`."],
  ["const f = <T,>(x: T) => {\n  g(x);\n  h(x;\n};", 3, "A `)` is missing before `;`."],
  ["const f = async <T, U>(x: T) => {\n  g(x);\n  h(x;\n};", 3, "A `)` is missing before `;`."],
  ["const f = (x: number): [\n  number,\n  string;\n] => x;", 3, "`;`"],
  ["const f = (x: number, y: A<B, C>): D => {\n\n  x +;\n};", 3, "Unexpected `;`."],
  ["const x = <A>{\n  a: 1,\n  b: ,\n};", 3, "Unexpected `,`."],
  ["f<A, B>(() => {\n  let a;\n  let a;\n});", 3, "already been declared"],
  ["f<A, B>({\n  a: `one ${1},\n  b: 2,\n});", 2, "Unterminated template"],
  ["f<A, B>({\n  a: `one,\n  b: 2,\n  c: `three`,\n});", 2, "Unterminated template"],
  ["const a = `one\ntwo` 3;", 2, "Unexpected `3`."],
  ["f<A, B>({\n  a: [1,\n  b: {},\n  c: {},\n});", 3, "the `[` on line 2 is not closed"],
  ["f<A, B>({\n  a: g(1,\n  b: {},\n  c: {},\n});", 3, "the `(` on line 2 is not closed"],
  ["g([async (a: A, [b]: B) => a ? b : c]);\n\ng +;", 3, "Unexpected `;`."],
  ["const less = a < b, more = c > d;\n\nless +;", 3, "Unexpected `;`."],
  ["f<A, B>({\n  m() {\n    if (a) {\n      b();\n  },\n});", 5, "the `{` on line 3 is not closed"],
])("a cell has the line of its mistake: %j", (source, line, words) => {
  const { error } = transpile({ id: "cell", source });
  expect([error.line, `${error.message} ${error.hint}`]).toEqual([line, expect.stringContaining(words)]);
});

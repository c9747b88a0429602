import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readAnswerFile } from "./exercises/answer-file.ts";
import { hashText } from "./exercises/hash.ts";
import { matchesHash, renameAnswerImports, renameImports } from "./former-names.ts";

/** `NAME` stands for the beginning of a module's name. */
const imports = [
  'import { a } from "NAME/simulation";',
  "import type { A } from 'NAME/simulation'",
  'import{a}from"NAME/checkers/judge"',
  'import "NAME/services";',
  'import {\n  a, // it\'s needed\n} from /* here */\n\n                        "NAME/protocols/raft";',
  'export * from "NAME/gone";',
  'type A = import( "NAME/simulation").NodeId;',
  'import { a } from "NAME/simul',
];
const others = [
  'console.log("@lightcone/simulation");',
  '// import { a } from "@lightcone/simulation";',
  '/*\nimport "@lightcone/simulation";\n*/',
  'const text = `\nimport { a } from "@lightcone/simulation"; ${1} from "@lightcone/a"`;',
  `const code = 'import "@lightcone/simulation"';`,
  'const message = { from: "@lightcone/a" };',
  'loader.import("@lightcone/a");',
  'const pattern = /from "@lightcone/;',
  'import { a } from "@lightcone-fans/a";',
  "function unfinished( {",
];

test("renames the specifiers of imports, and nothing else", async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.constantFrom(...imports, ...others)),
      fc.constantFrom("\n", "\r\n"),
      (lines, end) => {
        const code = lines.join(end);
        expect(renameImports(code.replaceAll("NAME", "@lightcone"))).toBe(
          code.replaceAll("NAME", "lightcone"),
        );
      },
    ),
  );
});

const former = 'import { a } from "@lightcone/simulation";';
const present = 'import { a } from "lightcone/simulation";';

test("finds an import at the end of a long answer", () => {
  const long = "f(1);\n".repeat(5000);
  expect(renameImports(long + former)).toBe(long + present);
});

test("a hash of code with the former names still matches, unless the code has changed", () => {
  expect([former, present, `${former};`].map((code) => matchesHash(present, hashText(code)))).toEqual([
    true,
    true,
    false,
  ]);
});

test("the hash of an answer follows it, unless the answer was edited", () => {
  const rename = (hash: string) =>
    renameAnswerImports({ exercise: "a", answer: former, uses: { b: former }, cells: [{ id: "a", hash }] });
  expect(rename(hashText(former))).toEqual({
    exercise: "a",
    answer: present,
    uses: { b: present },
    cells: [{ id: "a", hash: hashText(present) }],
  });
  expect(rename("other").cells[0].hash).toBe("other");
});

test("a lab opens a file of code and a receipt with today's names", () => {
  const receipt = JSON.stringify({ format: "lightcone-receipt", lesson: "labs/a", answer: former });
  for (const text of [former, receipt])
    expect(readAnswerFile("file", text, "a")).toEqual({ answer: present });
});

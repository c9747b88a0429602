import { expect, test } from "vitest";
import { formatProblem } from "../course/problem.ts";
import { adviceOnImport } from "../types/import-advice.ts";
import { loadModules } from "./course-modules.ts";
import { courseWith, installed } from "../../test/course-with.ts";
import { moduleFilesOf } from "../course/module-files.ts";
import { typesOfModules } from "./module-types.ts";

const around = {
  "secret.ts": "export const x = 1; export type X = 1;",
  "modules/b.ts": "export const other = 1;",
  "modules/plain.js": "export const x = 1;",
  ...installed("server", { "index.js": 'require("fs"); require("node:path");' }),
  ...installed("needy", { "index.js": 'require("peer");' }),
  ...installed("untyped", { "index.js": "exports.x = 1;" }),
};
const from = (specifier: string) => `export { x } from "${specifier}";`;

test.each<readonly [string | Buffer, string]>([
  [
    from("@no/such/part"),
    "1:19  the package `@no/such` is not installed\n  Correct the name, or run `npm install @no/such`",
  ],
  [from("untyped/part"), "1:19  the package `untyped` has no module `untyped/part`"],
  [from("node:fs"), "1:19  `node:fs` is a part of Node"],
  [`\n${from("server")}`, "2:19  the package `server` needs Node: it imports `fs`"],
  [from("needy"), "1:19  the package `needy` imports `peer`, which is not installed"],
  [from("./c.ts"), "1:19  there is no file `./c.ts`"],
  [from("course/c"), "1:19  there is no module `course/c`"],
  [from("./plain.js"), "1:19  a module can import only TypeScript and JSON"],
  [from("../secret.ts"), "1:19  this file is outside the folder `modules`"],
  ['export type { X } from "../secret.ts";', "1:24  this file is outside the folder `modules`"],
  [from("lightcone/authoring"), "1:19  there is no module `lightcone/authoring` for cells"],
  [from("lightcone/protocols/ratf"), "1:19  there is no module `lightcone/protocols/ratf` for cells"],
  [from("./b.ts"), `1:10  TS2305: Module '"./b.ts"' has no exported member 'x'`],
  ['export * from "untyped";', "1:15  the package `untyped` has no types"],
  ["export const é = ;", '1:18  Unexpected ";"'],
  ["export const now = () => Date.now();", "1:26  a module cannot read the machine's clock"],
  ["await 1;", "1:1  a module cannot use `await`"],
  [Buffer.from("// é", "latin1"), "1:4  this file is not in UTF-8"],
  [Buffer.from("\uFEFF\r\nexport const x: string = 1;", "utf16le"), "2:14  TS2322: Type 'number'"],
  ["process.exit();", "1:1  TS2591: Cannot find name 'process'.\n  A cell has neither"],
  ["console.log(1);", "1:1  TS2584: Cannot find name 'console'.\n  Only a cell has outputs."],
])("mistake %# in a module gives one message", async (source, message) => {
  const course = courseWith({ ...around, "modules/a.ts": source }).open();
  const bundled = await loadModules(course);
  const found = bundled.ok ? typesOfModules(moduleFilesOf(course)!, undefined) : bundled;
  expect(found.ok || found.problems.map(formatProblem)).toEqual([
    expect.stringContaining(`modules/a.ts:${message}`),
  ]);
});

test.each([
  ["d3-array", 'write `export { ... } from "d3-array";` in `modules/d3-array.ts`'],
  ["../../modules/ring.ts", "as `course/ring`"],
  ["modules/ring", "as `course/ring`"],
  ["course/ring", "write the file `modules/ring.ts`"],
  ["node:fs", "without Node"],
])("a cell that imports %s gets advice", (specifier, advice) => {
  expect(adviceOnImport(specifier)).toContain(advice);
});

import { createNotebook } from "@lightcone/cells";
import { expect, test } from "vitest";
import { createTypeCheck } from "../types/type-check.ts";
import { modulesOf } from "./course-modules.ts";
import { courseWith, installed } from "../../test/course-with.ts";
import { moduleFilesOf } from "../course/module-files.ts";
import { typesOfModules } from "./module-types.ts";
import { siteModules } from "./site-modules.ts";

test("the site gets the types, the versions and the licenses of packages", async () => {
  const { open, folder } = courseWith({
    "package.json": JSON.stringify({
      dependencies: { loose: "git+https://me:secret@example.org/loose.git" },
    }),
    ...installed("sum", { "index.js": 'module.exports = require("inner");', LICENSE: "Use sum freely." }),
    ...installed("inner", {
      "index.js": "module.exports = () => 1;",
      "index.d.ts": "export type Total = number;",
    }),
    ...installed("@types/sum", {
      "index.d.ts": 'declare function sum(): import("inner").Total; export = sum;',
    }),
    ...installed("loose", { "index.js": "exports.x = 1;", "package.json": "{}" }),
    "modules/a.ts":
      'import sum from "sum"; export { x } from "loose";\n/** One. More. */\nexport const total = sum();',
  });
  const files = moduleFilesOf(open())!;
  const typed = typesOfModules(files, undefined);
  const site = siteModules(await modulesOf(open()), typed.ok ? typed.value : new Map(), files.folder);
  expect(JSON.stringify(site)).not.toContain(folder);
  const { notices } = site.entries[0]!;
  expect(notices.map(({ name, license }) => `${name} ${license}`)).toEqual([
    "@types/sum ISC",
    "inner ISC",
    "loose not stated",
    "sum ISC",
  ]);
  expect(notices.at(-1)!.text).toBe("Use sum freely.");

  const sources = site.entries[0]!.sources!;
  expect(sources.exports).toContainEqual({ name: "total", isType: false, says: "One." });
  expect(JSON.parse(sources.files["project/course/a"]!)).toEqual({
    dependencies: { sum: "1.2.3", "@types/sum": "1.2.3", loose: "git+https://example.org/loose.git" },
    untyped: ["loose"],
  });
  // The editor has only these files.
  const cells = createNotebook([
    { id: "c", source: 'import { total } from "course/a"; const text: string = total;' },
  ]);
  expect(createTypeCheck()(cells, courseWith(sources.files).folder)).toMatchObject([{ code: "TS2322" }]);
});

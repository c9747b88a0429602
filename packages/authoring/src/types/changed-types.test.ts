import { createNotebook } from "@lightcone/cells";
import { expect, test, vi } from "vitest";
import { courseWith } from "../../test/course-with.ts";
import { followPrograms } from "./changed-types.ts";
import { createTypeCheck, followTypes } from "./type-check.ts";
import { openProgram } from "./type-program.ts";

const original = {
  first: "const size = 1 + 1;",
  second: "const box = { size };",
  third: "const sum: number = box.size;",
};

test("after every edit, the errors are those of a fresh compiler", () => {
  const { folder, write } = courseWith({});
  const followed = followTypes();
  const codesAfter = (edit: Readonly<Record<string, string>>) => {
    const cells = createNotebook(
      Object.entries({ ...original, ...edit }).map(([id, source]) => ({ id, source })),
    );
    const found = followed(cells, folder);
    expect(found).toEqual(createTypeCheck()(cells, folder));
    return found.map(({ cell, code }) => `${cell} ${code}`);
  };
  expect(codesAfter({})).toEqual([]);
  expect(codesAfter({ first: "const size = 1 + 2;" })).toEqual([]);
  expect(codesAfter({ first: "const size = `${2}`;" })).toEqual(["third TS2322"]);
  expect(codesAfter({ first: "const size = `${3}`;" })).toEqual(["third TS2322"]);
  expect(codesAfter({ first: "const length = 1;" })).toEqual(["second TS18004"]);
  const importing = { first: 'import { value } from "./value.ts"; const size = value;' };
  write({ "value.ts": "export const value = 1 + 1;" });
  expect(codesAfter(importing)).toEqual([]);
  write({ "value.ts": "export const value = String(1);" });
  expect(codesAfter(importing)).toEqual(["third TS2322"]);
});

test("an edit that keeps the types of a module checks no other module again", () => {
  const errorsIn = followPrograms();
  const checkedAfter = (sum: string) => {
    const files = new Map([
      ["/cells/first.ts", `export const size = ${sum};`],
      ["/cells/second.ts", 'import { size } from "./first.ts"; export const box = { size };'],
    ]);
    const { program } = openProgram({ roots: [...files.keys()], files, modules: new Map() });
    const checking = program as unknown as {
      getBindAndCheckDiagnostics(file: { fileName: string }): unknown;
    };
    const check = vi.spyOn(checking, "getBindAndCheckDiagnostics");
    const errorsOf = errorsIn(program);
    for (const path of files.keys()) errorsOf(program.getSourceFile(path)!);
    return check.mock.calls.map(([{ fileName }]) => fileName);
  };
  expect(checkedAfter("1 + 1")).toEqual(["/cells/first.ts", "/cells/second.ts"]);
  checkedAfter("1 + 2"); // the compiler notes the types of a module at its first edit
  expect(checkedAfter("1 + 3")).toEqual(["/cells/first.ts"]);
});

import { expect, test } from "vitest";
import { type Wrapper, wrapOutput } from "./wrap-output.ts";

const twice: Wrapper = {
  module: "lightcone/simulation",
  imports: ["add"],
  write: (value, local) => `${local("add")}(${value}, ${value})`,
};
const line = 'import { add } from "lightcone/simulation";\n';
const wrap = (source: string, place = 0, count = 1) => wrapOutput(source, { place, count }, twice);

test.each([
  ["f(1)", "const _original = f(1);\nadd(_original, _original)"],
  ['show(other, "Caption");', 'show(add(other, other), "Caption");'],
  ["const a = f(1);\nshow(a);", "const _original = f(1);\nconst a = add(_original, _original);\nshow(a);"],
  ["let a = 1;\na++;\na;", "let a = 1;\na++;\nadd(a, a);"],
  ["show(a);\nconsole.log(1);", "show(add(a, a));\nconsole.log(1);"],
  [
    "show(\n  f({\n    x,\n  }),\n);",
    "const _original = f({\n  x,\n});\nshow(\n  add(_original, _original),\n);",
  ],
  [
    "const _original = 1;\n(f(), 2);",
    "const _original = 1;\nconst _original2 = (f(), 2);\n(add(_original2, _original2));",
  ],
])("wraps the output of %j", (source, expected) => {
  expect(wrap(source)).toBe(`${line}\n${expected}`);
});

test("counts values, tables and the last expression", () => {
  const source = `${line}show("text");\nconsole.table(rows);\nshow(a);\nb`;
  expect(wrap(source, 2, 4)).toBe(source.replace("show(a)", "show(add(a, a))"));
  expect(wrap(source, 3, 4)).toBe(source.replace(/b$/, "add(b, b)"));
});

test.each([
  ['import { f } from "lightcone/simulation";', 'import { f, add } from "lightcone/simulation";'],
  [
    'import {\n  f,\n} from "lightcone/simulation";',
    'import {\n  f,\n  add,\n} from "lightcone/simulation";',
  ],
  ['import type { F } from "lightcone/simulation";', `${line}import type { F } from "lightcone/simulation";`],
])("adds its import to %j", (before, after) => {
  expect(wrap(`${before}\na`)).toBe(`${after}\nadd(a, a)`);
});

test("renames an import whose name the cell needs for something else", () => {
  expect(wrap("show(a, add);")).toBe(`${line.replace("add", "add as add2")}\nshow(add2(a, a), add);`);
});

test.each([
  ["for (const a of all) show(a);", 2],
  ["if (x) show(a);\nconsole.log(1);", 1],
  ["show(...all);", 1],
  ["show(a", 1],
])("finds no place in %j", (source, count) => {
  expect(wrap(source, 0, count)).toBeNull();
});

test("a name that the cell has from the root is not imported again", () => {
  const wrapper: Wrapper = {
    ...twice,
    imports: ["crash"],
    write: (value, local) => `${local("crash")}(${value})`,
  };
  const root = 'import { crash } from "lightcone";\n';
  expect(wrapOutput(`${root}show(a);`, { place: 0, count: 1 }, wrapper)).toBe(`${root}show(crash(a));`);
});

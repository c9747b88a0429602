import { expect, test } from "vitest";
import { describeOmitted, selectModules } from "./published-modules.ts";

const module = (name: string, imports: string[], modules: string[] | null) => ({
  name: `course/${name}`,
  code: "",
  imports: imports.map((each) => `course/${each}`),
  notices: [],
  sources: modules && { files: {}, modules: modules.map((each) => `course/${each}`), needs: [], exports: [] },
});

const all = {
  entries: [
    module("ring", ["shared.A"], ["ring", "hash"]),
    module("hash", ["shared.A"], ["hash"]),
    module("ring-answers", ["shared.A", "shared.B"], ["ring-answers", "hash", "table"]),
    module("table", ["shared.B"], ["table"]),
    module("shared.A", [], null),
    module("shared.B", [], null),
  ],
};

test("a module brings what it imports, but not the modules that import the same code", () => {
  const published = selectModules(all, ["course/ring", "course/unknown"]);
  expect(published.entries.map(({ name }) => name)).toEqual([
    "course/ring",
    "course/hash",
    "course/shared.A",
  ]);
  expect(describeOmitted(all, published)).toEqual([
    expect.stringContaining(": `course/ring-answers`, `course/table`."),
  ]);
});

test("the author gets no notice if every module is published", () => {
  expect(describeOmitted(all, selectModules(all, ["course/ring", "course/ring-answers"]))).toEqual([]);
  expect(describeOmitted(null, null)).toEqual([]);
});

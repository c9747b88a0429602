import { expect, test } from "vitest";
import { findFencedBlocks, mapMarkdown } from "./fences.ts";

const marked = (text: string, options = {}) =>
  mapMarkdown(text, { ...options, block: (source) => `«${source}»` });

test("a block has its place, the parts of its first line, and its code as written", () => {
  expect(findFencedBlocks("a\r\n> ~~~ts\tx\r\n> 1\r\n> ~~~~\r\nb")).toEqual([
    {
      start: 3,
      end: 25,
      firstLine: 1,
      lastLine: 3,
      prefix: "> ",
      marker: "~~~",
      info: "ts\tx",
      code: ["> 1"],
      isClosed: true,
    },
  ]);
});

test.each([
  ["a box of MkDocs can contain a block", "!!! note\n«    ```\n    a\n    ```»\nb"],
  ["a fence in indented code ends with that code", "«    ```»\n## Later"],
  ["a closing fence can have three more spaces than the opening one", "«  ```\n      ```\n     ```»\nb"],
  ["a fence in a comment opens nothing", "a %%b%% %%\n```\n%%\n«```\nc\n```»"],
  ["a comment cannot begin in a block", "«```\n%%\n```»\n«```\n%%\n```»"],
])("in notes, %s", (_, expected) => {
  expect(marked(expected.replace(/[«»]/g, ""), { dialect: "markdown", skip: /%%[^]*?%%/ })).toBe(expected);
});

test("a change of the prose leaves the code alone", () => {
  expect(mapMarkdown("a\n```\nb\n```\nc", { prose: (text) => text.toUpperCase() })).toBe("A\n```\nb\n```\nC");
});

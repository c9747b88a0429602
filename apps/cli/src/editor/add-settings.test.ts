import { expect, test } from "vitest";
import { withSettings } from "./add-settings.ts";

const settings = { list: ["x"], mode: "ours" };
const added = (text: string) => {
  const result = withSettings(Buffer.from(text), settings);
  return Buffer.isBuffer(result) ? result.toString() : result;
};
const both = '\n  "list": [\n    "x"\n  ],\n  "mode": "ours"';

test.each([
  ["", `{${both}\n}\n`],
  ["// nothing yet", `// nothing yet\n{${both}\n}\n`],
  ['{"a":1}', `{${both},\n  "a":1}`],
  ['{ // mine\n  "a": 1 // é\n}', `{ // mine${both},\n  "a": 1 // é\n}`],
  ['{\n  "list": [],\n  "mode": "theirs",\n}', '{\n  "list": [\n    "x"\n  ],\n  "mode": "theirs",\n}'],
  [
    '\uFEFF{\r\n\t/* "mode": 1 */\r\n\t"list": [\r\n\t\tnull\r\n\t]\r\n}\r\n',
    '\uFEFF{\r\n\t"mode": "ours",\r\n\t/* "mode": 1 */\r\n\t"list": [\r\n\t\t"x",\r\n\t\tnull\r\n\t]\r\n}\r\n',
  ],
])("%j keeps its text, and gets the settings once", (before, after) => {
  expect(added(before)).toBe(after);
  expect(added(after)).toBe(after);
});

test.each([
  ['{\n  "a": 1\n  "b": 2\n}', 3, "this is not JSON in UTF-8"],
  ["[]", 1, "the settings are not in braces"],
  ['{\n  "list": {}\n}', 2, '"list" is not a list'],
])("%j is refused", (text, line, message) => {
  expect(added(text)).toEqual({ line, message });
});

test("a comment in an old encoding keeps its bytes", () => {
  const comment = Buffer.from("// café\n", "latin1");
  const result = withSettings(Buffer.concat([comment, Buffer.from("{}")]), settings) as Buffer;
  expect(result.subarray(0, comment.length)).toEqual(comment);
});

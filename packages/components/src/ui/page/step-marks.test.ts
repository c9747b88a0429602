import { expect, test } from "vitest";
import { movedMark } from "./step-marks.ts";

const source = "const a = 1;\nfunction on() {\n}";
const mark = { line: 2, lastLine: 3, label: "A ran this" };

test("a mark moves with its lines", () => {
  expect(movedMark(mark, source, `// mine\n\n${source}`)).toEqual({ ...mark, line: 4, lastLine: 5 });
});

test("a mark ends if its lines have changed, or are there twice", () => {
  expect(movedMark(mark, source, source.replace("on()", "off()"))).toBeNull();
  expect(movedMark(mark, source, `/*\n${source}\n*/\n${source}`)).toBeNull();
});

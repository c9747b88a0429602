import { describe, expect, test } from "vitest";
import { findErrorFrame, findInnermostFrame } from "./stack.ts";

const stacks = {
  V8: `TypeError: Cannot read properties of null (reading 'x')
    at Object.check (https://course.example/sandbox/worker.js:12:34)
    at step (lightcone-cell-2:7:15)
    at Array.map (<anonymous>)
    at eval (lightcone-cell-3:4:1)
    at run (https://course.example/sandbox/worker.js:99:1)`,
  "V8, anonymous": `Error
    at lightcone-cell-2:7:15
    at lightcone-cell-3:4:1`,
  "V8, in evaluated text": `ReferenceError: y is not defined
    at eval (eval at step (lightcone-cell-2:7:15), <anonymous>:1:1)
    at step (lightcone-cell-2:7:15)`,
  Firefox: `check@https://course.example/sandbox/worker.js:12:34
step@lightcone-cell-2:7:15
anonymous@lightcone-cell-3:4:1
run@https://course.example/sandbox/worker.js:99:1
`,
  "Firefox, nested names": `step/inner</<@lightcone-cell-2:7:15
@lightcone-cell-3:4:1`,
  "Firefox, in evaluated text": `@lightcone-cell-2 line 7 > eval:1:1
step@lightcone-cell-2:7:15`,
  WebKit: `check@https://course.example/sandbox/worker.js:12:34
step@lightcone-cell-2:7:15
map@[native code]
anonymous@lightcone-cell-3:4:1
run@https://course.example/sandbox/worker.js:99:1`,
};

describe("the innermost position in a cell", () => {
  test.each(Object.entries(stacks))("%s", (format, stack) => {
    const column = format === "Firefox, in evaluated text" ? null : 15;
    expect(findInnermostFrame(stack)).toEqual({ cell: 2, line: 7, column });
  });

  test("text in the message that looks like a position is ignored", () => {
    expect(
      findInnermostFrame("Error: at lightcone-cell-9:9:9\n    at step (lightcone-cell-2:7:15)"),
    ).toMatchObject({
      cell: 2,
    });
    expect(findInnermostFrame("Error: lightcone-cell-9:9:9")).toBeNull();
  });

  test("in WebKit, whose stacks do not name the code, is the error's own line in the running cell", () => {
    const stack = "step\nanonymous\nrun@https://course.example/sandbox/worker.js:99:1";
    expect(findErrorFrame({ stack, line: 7, column: 15, sourceURL: "" }, 4)).toEqual({
      cell: 4,
      line: 7,
      column: 15,
    });
    expect(findErrorFrame({ stack, line: 7, column: 15 }, 4)).toEqual({ cell: 4, line: 7, column: 15 });
    const inLibrary = { stack, line: 12, column: 34, sourceURL: "https://course.example/sandbox/worker.js" };
    expect(findErrorFrame(inLibrary, 4)).toBeNull();
  });

  test("does not exist for values that are not errors", () => {
    for (const thrown of [undefined, null, 1, "text", {}, { stack: 1 }, { stack: "none" }])
      expect(findErrorFrame(thrown, 0)).toBeNull();
  });
});

test("an overflow is at the recursive call, even if the engine noticed it at the head of the function", () => {
  const head = "deeper (lightcone-cell-0:3:16)";
  const call = "deeper (lightcone-cell-0:4:10)";
  const top = "lightcone-cell-0:6:1";
  const lineOf = (...frames: string[]) =>
    findErrorFrame({ stack: ["RangeError", ...frames].join("\n    at ") }, 0, true)?.line;
  expect(lineOf(head, call, call, call)).toBe(4);
  expect(lineOf(call, call, call)).toBe(4);
  expect(lineOf(head, top)).toBe(3); // no recursion, such as too many arguments
});

/** The marks work in any engine, so these tests run them in Node. `apps/site-e2e/src/engines` tests real errors of WebKit. */
import { describe, expect, test } from "vitest";
import { openMarks } from "./marks.ts";

/** An error of the library as WebKit reports it: its line is in the worker's program. */
const ofLibrary = () => ({ line: 1, column: 80, sourceURL: "blob:null/worker" });
const library = {
  fail() {
    throw ofLibrary();
  },
  call: (back: () => unknown) => back(),
  get broken() {
    throw ofLibrary();
  },
};

/** Runs marked cells, each with the value of the one before it. Returns the last value, or the position of the error. */
function runMarked(...codes: string[]): unknown {
  const marks = openMarks();
  try {
    return codes.reduce<unknown>((earlier, code, place) => {
      const text = `"use strict";${marks.mark(code, place, 0)}`;
      return new Function("library", "earlier", ...marks.scope.keys(), text)(
        library,
        earlier,
        ...marks.scope.values(),
      );
    }, null);
  } catch (error) {
    return marks.findFrame(error);
  }
}

describe("marks do not change the meaning of", () => {
  test.each([
    "const it = { n: 2, read() { return this.n; } }; return [it.read(), (it.read)(), it['read']()];",
    "const it = null; return [it?.a.b().c, it?.[library.fail()], (it?.a)?.b, delete it?.a.b];",
    "const it = { a: { B: class { n = Math.max(1, 2); } } }; return new it.a.B().n + new (Object(it).a.B)().n;",
    "const it = { a: 1, b: [1], c: 2 }; it.a++; it.a += 1; [it.b[0]] = [5]; ({ x: it.d } = { x: 1 }); delete it.c; return it;",
    "class A { f() { return 1; } } class B extends A { constructor() { super(); } f() { return super.f() + 1; } } return new B().f();",
    "const n = 3; return(eval)('typeof n') + eval('n') + String.raw`a${Math.abs(-1)}`;",
    "function* all() { return Math.max(yield 1, 2); } const it = all(); return [it.next(), it.next(7)];",
    "const Date = 4, it = {}; for (it.key in { a: 1 }); return { Date, twice: Date * 2, it };",
    "let n = 0\nMath.abs(n)\nn += Math.abs(-2)\nreturn n",
  ])("%s", (code) => {
    expect(runMarked(code)).toEqual(new Function("library", `"use strict";${code}`)(library));
  });
});

describe("an error of the library is at", () => {
  test.each([
    ["the call, not at its arguments", ["1;\nlibrary.fail(\nString(1));"], { cell: 0, line: 2, column: 9 }],
    [
      "a tail call in another cell",
      ["return () =>\n library.fail();", "earlier();"],
      { cell: 0, line: 2, column: 10 },
    ],
    [
      "the call in a callback",
      ["library.call(() => {\nlibrary.fail();\n});"],
      { cell: 0, line: 2, column: 9 },
    ],
    ["the read of a getter", ["1;", "\nconst it = library.broken;"], { cell: 1, line: 2, column: 20 }],
    [
      "the call after a caught error",
      ["try { library.fail(); } catch {}\nlibrary.fail();"],
      { cell: 0, line: 2, column: 9 },
    ],
    [
      "the first call if it is thrown again",
      ["try { library.fail(); }\ncatch (e) { String(e); throw e; }"],
      { cell: 0, line: 1, column: 15 },
    ],
  ])("%s", (_, codes, frame) => expect(runMarked(...codes)).toEqual(frame));
});

test("the line of an error that a cell creates names the cell, and its column ignores the marks", () => {
  const marks = openMarks();
  const texts = ["1;\nString(1); here;", "2;\n3;"].map((code, place) =>
    marks.mark(code, place, 3).split("\n"),
  );
  const errorAt = (lines: string[], word: string) => {
    const at = lines.findIndex((line) => line.includes(word));
    return { line: 3 + at + 1, column: lines[at]!.indexOf(word) + 1 };
  };
  expect(marks.findFrame(errorAt(texts[0]!, "here"))).toEqual({ cell: 0, line: 3 + 2, column: 12 });
  const wrapped = { ...ofLibrary(), cause: errorAt(texts[1]!, "2;") };
  expect(marks.findFrame(wrapped)).toEqual({ cell: 1, line: 3 + 1, column: 1 });
});

test("a thrown value that is not an error has no position", () => {
  expect(runMarked('library.call(() => { throw "text"; });')).toBeNull();
});

test("the search gives up in a very long loop", () => {
  expect(runMarked("for (;;) Math.abs(1);")).toBeNull();
});

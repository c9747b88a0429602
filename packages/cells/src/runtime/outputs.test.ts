import { describe, expect, test } from "vitest";
import { reportOf, toyLibrary } from "../../test/toy-library.ts";
import { executeChain } from "./execute-chain.ts";
import type { Output } from "./result.ts";

describe("outputs", () => {
  test("the console writes strings unchanged and other values as code", () => {
    const source =
      'console.log("a", "b", { c: ["d"] }); console.info(); console.warn(-0); console.error(null, undefined)';
    expect(reportOf(source)).toBe('log: a b { c: ["d"] }\ninfo: \nwarn: -0\nerror: null undefined');
  });

  test("a test has the outputs of its answer, but not those of other cells", () => {
    const chain = ["before", "answer", "after", "answer/test"].map((id) => ({
      id,
      source: `console.log("${id}"); ${id.length};`,
    }));
    const { outputs } = executeChain(
      { chain, seed: 1, budget: 10 },
      { library: toyLibrary, realm: globalThis },
    );
    expect(outputs).toEqual([
      { kind: "console", level: "log", text: "answer", from: "answer" },
      { kind: "value", text: "6", from: "answer" },
      { kind: "console", level: "log", text: "answer/test" },
      { kind: "value", text: "11" },
    ]);
  });

  test("values that the library can draw are drawn, and others are written as text", () => {
    const source =
      'import { picture } from "toy"; show(picture([1]), "one"); show(picture([2])); show({ a: 1 }, "a record"); picture([3])';
    expect(reportOf(source)).toBe(
      [
        'shown: ["one",{"type":"toy","data":[1]}]',
        'shown: [null,{"type":"toy","data":[2]}]',
        "value: a record: { a: 1 }",
        'shown: [null,{"type":"toy","data":[3]}]',
      ].join("\n"),
    );
  });

  test("null is shown, undefined is not", () => {
    expect(reportOf("undefined")).toBe("");
    expect(reportOf("show(1)")).toBe("value: 1");
    expect(reportOf("null")).toBe("value: null");
  });

  test("a value for which the library throws is written as text", () => {
    const library = {
      ...toyLibrary,
      present: () => {
        throw new Error("present");
      },
    };
    const run = executeChain(
      { chain: [{ id: "a", source: "show(1); 2" }], seed: 1, budget: 1 },
      { library, realm: globalThis },
    );
    expect(run.outputs).toEqual([
      { kind: "value", text: "1" },
      { kind: "value", text: "2" },
    ]);
  });

  test("are reported immediately, and equal those of the result", () => {
    const heard: Output[] = [];
    const chain = [{ id: "a", source: "for (let i = 0; i < 501; i++) console.log(i); show(1); 2" }];
    const result = executeChain(
      { chain, seed: 1, budget: 1 },
      { library: toyLibrary, realm: globalThis, emit: (output) => heard.push(output) },
    );
    expect(heard).toEqual(result.outputs);
    expect(heard.at(-1)).toEqual({ kind: "omitted", lines: 1 });
  });

  test("values over the limit are not inspected", () => {
    const source = `let looks = 0;
      const watched = new Proxy({}, { ownKeys: () => { looks++; return []; } });
      for (let i = 0; i < 300_000; i++) console.log(watched);
      looks`;
    expect(reportOf(source)).toBe(`${"log: {}\n".repeat(500)}value: 500\nomitted: 299500`);
  });

  test("the outputs of a promise after the end of the cell are lost", async () => {
    const heard: Output[] = [];
    const source =
      'import { count } from "toy"; Promise.resolve().then(() => { console.log("late"); try { count(1) } catch (error) { console.log(error) } }); 1';
    const progress: number[] = [];
    const result = executeChain(
      { chain: [{ id: "a", source }], seed: 1, budget: 10 },
      {
        library: toyLibrary,
        realm: globalThis,
        emit: (output) => heard.push(output),
        onProgress: (events) => progress.push(events),
      },
    );
    await Promise.resolve();
    await Promise.resolve();
    expect([heard, result.outputs, progress]).toEqual([
      [{ kind: "value", text: "1" }],
      [{ kind: "value", text: "1" }],
      [],
    ]);
  });
});

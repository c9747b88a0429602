/** Correct code has no type errors, with the real types of the library. */
import { expect, test } from "vitest";
import { examplesIn, read } from "./examples.ts";
import { problemsOf } from "./run-cells.ts";

test.each(["README.md", "docs/typescript.md", "docs/debugging.md"])(
  "the cells of %s have correct types",
  { tags: "deep" },
  (page) => {
    const cells = examplesIn(read(page)).map(({ code }, place) => ({ id: `example-${place}`, source: code }));
    expect(problemsOf(cells)).toEqual([]);
  },
);

test("handlers can use disks, choices, operations, memories and the globals of cells without casts", () => {
  const source = `import { closedLoop, defineProtocol } from "lightcone/simulation";
    defineProtocol<{ term: number; log: string[] }>({
      name: "correct",
      init: () => [{ term: new TextEncoder().encode("x").length, log: [] }],
      durable: ({ term }) => ({ term }),
      onRestart: (disk) => [{ log: [], ...disk }],
      onChoice: { pick: (state, { term }) => [{ ...structuredClone(state), term }] },
      onRequest: (state, { operation }) => [{ ...state, term: operation.value }],
      onStep: { quiet: (_, { cause }) => cause?.type !== "Shout" },
      monitors: { short: { init: 0, step: (count) => count + 1, holds: (count) => count < 9 } },
      onMessage: {},
      onTimer: {},
    });
    closedLoop({ clients: 1, operations: 1, mix: [{ operation: (n, client) => client.repeat(n) }] });`;
  expect(problemsOf([{ id: "correct", source }])).toEqual([]);
});

test(
  "names from the root have their types, also beside the same names from their own modules",
  { tags: "deep" },
  () => {
    const cells = [
      'import { crash, type Fault } from "lightcone"; const fault: Fault = crash("A", { atMs: 1 });',
      'import { crash, type Fault } from "lightcone/simulation"; const faults: Fault[] = [fault, crash("B", { atMs: 1 })];',
      'import { synchronous, fork } from "lightcone"; synchronous({ deltaMs: "1" });',
    ].map((source, place) => ({ id: `c${place}`, source }));
    expect(problemsOf(cells)).toMatchObject([
      { cell: "c2", code: "TS2305", hint: 'Import it from "lightcone/simulation".' },
      { cell: "c2", code: "TS2322" },
    ]);
  },
);

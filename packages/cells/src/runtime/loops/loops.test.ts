import { expect, test } from "vitest";
import { toTestId } from "../../analysis/exercises/index.ts";
import { executeChain } from "../execute-chain.ts";

const during = { node: "B", handler: "onMessage.Vote", state: "{}", message: null };

/** `handle` calls a function as the simulator calls a handler. */
function libraryWithHandlers() {
  let event = null;
  function handle(handler) {
    event = during;
    try {
      return handler();
    } finally {
      event = null;
    }
  }
  return {
    modules: () => ({ toy: { handle } }),
    present: () => null,
    runEvents: {
      reportPrint: () => null,
      findPrints: () => null,
      explainException: () => null,
      runningEvent: () => event,
    },
  };
}

function run(cells: Record<string, string>, loopListener?) {
  const chain = Object.entries(cells).map(([id, source]) => ({ id, source }));
  const host = { library: libraryWithHandlers(), realm: globalThis, loopListener };
  return executeChain({ chain, seed: 1, budget: 10 }, host);
}

const judged = (id: string, body: string, test = "handle(f)") =>
  run({ [id]: `function f() {\n${body}\n}`, [toTestId(id)]: `import { handle } from "toy"; ${test}` });

test.each([
  [
    "let n = 0; a: b: for (let i = 0; i < 3000; i++) for (;;) { n++; if (i % 2) continue a; continue b } n",
    "3000",
  ],
  ["let n = 0; if (n) while (true); else do n++\nwhile (n < 5000)\nn", "5000"],
  ["function* all() { for (var i = 0; i < 2000; i++) yield i }\n[...all()].length", "2000"],
  [
    "const all = []; for (const x of [1, 2]) all.push(() => x);for (const f of all) f();all.map((f) => f())",
    "[1, 2]",
  ],
  ["let n = 0; while ((() => { for (;;) return n < 3 })()) n++\nn", "3"],
  ['"while (true) {}"', '"while (true) {}"'],
])("a loop computes the same while it is counted: %j", (source, text) => {
  expect(run({ cell: source })).toMatchObject({ error: null, outputs: [{ text }] });
});

test("an error keeps its column in and after a loop", () => {
  for (const source of ["for (const x of [null]) x.y;", "let x = null; while (x) {} x.y;"])
    expect(run({ cell: source }).error).toMatchObject({ line: 1, column: source.indexOf("y") + 1 });
});

test.each([
  ["let i = 0;\nwhile (i < 1) {}", 3],
  ["for (;;)\n  for (let i = 0; i < 2; i++);", 2],
  ["for (let i = 0; i < 2; i++)\n  do {} while (true);", 3],
  ["try { while (true); } catch { return 1; }", 2],
])(
  "an endless loop in a handler of an answer is stopped, with its line and its handler: %j",
  (body, line) => {
    expect(judged("exercise", body).error).toMatchObject({
      kind: "timeout",
      cell: "exercise",
      line,
      message: expect.stringContaining("in onMessage.Vote at node B does not end"),
      during,
    });
  },
);

test("outside of handlers, only the loops of a lab are limited", () => {
  const long = "for (let i = 0; i < 6e6; i++);";
  expect(judged("answer", long, "f()").error).toMatchObject({ kind: "timeout", line: 2 });
  expect(judged("exercise", long, "f()").error).toBeNull();
  expect(run({ cell: `import { handle } from "toy"; handle(() => { ${long} })` }).error).toBeNull();
});

test("the host hears of the loop that takes long, and not of the short ones in it", () => {
  let time = 0;
  const loops = [];
  const source = `import { handle } from "toy";
handle(() => { for (let i = 0; i < 2100; i++)
  for (let j = 0; j < 1100; j++); })`;
  run({ cell: source }, { now: () => time++, onLongLoop: (loop) => loops.push(loop) });
  expect(loops).toEqual([
    { cell: "cell", line: 2, during, hint: expect.stringContaining("line 2, in onMessage.Vote at node B") },
  ]);
});

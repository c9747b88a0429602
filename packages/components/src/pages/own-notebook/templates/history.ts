import { code, type Template, text } from "./blocks.ts";

export const history: Template = {
  id: "history",
  description: "Write down what clients saw, and check whether it is linearizable.",
  notebook: {
    title: "A history to check",
    blocks: [
      text(`
A history lists the operations of clients, each with its start and its end. It is **linearizable** if every operation
can take effect at one moment between the two, so that all results are right.

Ann's write takes a long time. Ben reads the new value while the write is under way. Cleo starts after Ben has finished,
and she reads the old value.
`),
      code(
        "operations",
        "What the clients saw",
        `
import { historyOf } from "lightcone/checkers";

const history = historyOf([
  { client: "Ann", operation: { f: "write", value: 1 }, from: 0, to: 100 },
  { client: "Ben", operation: { f: "read" }, result: 1, from: 10, to: 40 },
  { client: "Cleo", operation: { f: "read" }, result: 0, from: 50, to: 80 },
]);
`,
      ),
      text(`
A specification says what the operations do one after another. This one is a register that starts with 0. The checker
finds no moment for Ann's write: it would have to be before Ben's read and after Cleo's.
`),
      code(
        "verdict",
        "Is it linearizable?",
        `
import { casRegister, checkLinearizability } from "lightcone/checkers";

const specification = { ...casRegister, initial: 0 };

({ history, verdict: checkLinearizability(specification, history) });
`,
      ),
      text(`
Weaker models allow more histories. Sequential consistency ignores the real time between different clients, so it can
put Cleo's read first.
`),
      code(
        "weaker-models",
        "Which models allow it?",
        `
import { classify } from "lightcone/checkers";

({
  columns: ["Model", "Result"],
  rows: classify(history, { specification }).map(({ model, finding }) => [model, finding.kind]),
});
`,
      ),
      text(`
**Try it.** Let Cleo start before Ben has finished. Then restore her start, and give her read to Ben. Which models fail
now?
`),
    ],
  },
};

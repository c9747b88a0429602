import { examine, wordsOf } from "@lightcone/diagrams/reports";
import { expect, test } from "vitest";
import { examples } from "./examples.ts";
import { readForm } from "./form.ts";
import { choicesOf, forPage, inPageWords, labelOf } from "./page-words.ts";

test.each([
  ["To choose another one, add --model.", "To choose another one, set the option “Data type”."],
  ["Remove --model, or choose another one.", "Clear the option “Data type”, or choose another one."],
  ["--level has no effect.", "The option “Level of transactions” has no effect."],
  ["If not, add --fail-means not.", "If not, set the option “Meaning of :fail” to not."],
  [
    "It passes with --nil-means unknown.",
    "It passes with the option “Meaning of a read of nil” set to unknown.",
  ],
  [
    "For that, use check-history --workload kafka.",
    "For that, set the option “Maelstrom workload” to kafka.",
  ],
  [
    "If it promises less, add --consistency-models.",
    "If it promises less, set the option “Level of a workload”.",
  ],
  ["Add a sum with the option --total.", "Add a sum with the option “Total of a bank”."],
  ["The option for that is --map.", "The option for that is “Mapping of fields”."],
  ['The key "add --model" and a--run stay.', 'The key "add --model" and a--run stay.'],
])("the page rewords: %s", (command, page) => {
  expect(inPageWords(command)).toBe(page);
});

const call = (f, value, result = value) =>
  `{:process 0, :type :invoke, :f :${f}, :value ${value}}\n{:process 0, :type :ok, :f :${f}, :value ${result}}\n`;
const doubtful = call("read", "nil", 3) + call("write", 3);

test.each([
  ...examples.map(({ label, text }) => [label, text, {}]),
  ["a doubt about the initial value", doubtful, {}],
  ["the wrong data type", call("write", 1), { model: "counter" }],
  ["the wrong workload", call("write", 1), { workload: "echo" }],
  ["an option without its workload", call("write", 1), { availability: 1 }],
  ["a table without a mapping", "user,action,arg,sent,received\nann,get,1,1,2\nbob,set,1,3,4\n", {}],
  ["a search that ends early", examples[1].text, { limit: 1 }],
])("the report on %s names no flag on the page", (_, text, options) => {
  const report = examine(text, { file: "history", ...options });
  const flag = /--[a-z]/;
  expect(JSON.stringify(wordsOf(report))).toMatch(flag);
  const { choices: _lines, ...shown } = wordsOf(forPage(report));
  expect(JSON.stringify([shown, choicesOf(report).map(labelOf)])).not.toMatch(flag);
});

test("a doubt about the initial value becomes a button", () => {
  expect(choicesOf(examine(doubtful, { file: "history" })).map(labelOf)).toEqual([
    "Set “Initial value” to 3",
  ]);
});

test("the form has the options of workloads that reports advise", () => {
  expect(readForm({ availability: "0.9", consistencyModels: "serializable" })).toEqual({
    options: { availability: 0.9, consistencyModels: ["serializable"] },
  });
  expect(readForm({ availability: "90" })).toMatchObject({ field: "availability" });
});

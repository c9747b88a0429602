import { expect, test } from "vitest";
import { createNotebook } from "../notebook.ts";
import { outlineTests } from "./outlined-tests.ts";
import { readOwnFiles } from "./own-files.ts";
import { createStageRequest } from "./stage-request.ts";

const files = {
  "supplied/one.ts": "export const one = 1; export type One = 1;",
  "checks.ts": 'import { one } from "./supplied/one.ts"; const own = one; export const checks = () => own;',
};
const tests = { imports: ["lightcone/simulation"], exports: ["node"], files, budget: 1 };
const request = (answer: string) => createStageRequest(tests, "checks.ts", answer);
const withNode = (code: string) => `export const node = 1;\n${code}`;

test.each([
  "export function node() {}",
  "export async function node() {}",
  "const own = 1\nexport { own as node }",
  "export const { node } = { node: 1 }; export default { node };",
  "export interface State {} export type { State as S }; export class node {} export default function f() {}",
  'import {\n  one,\n  type One,\n} from "./supplied/one";\nexport const node: One = one;',
  'import * as all from "./supplied/one.js"; export const node = all.one;',
  withNode('import type { State } from "lightcone/protocols/raft";'),
  withNode('import { effects } from "lightcone/simulation";'),
  withNode("let count = 0; const next = (count) => count++;"),
  withNode("const table = {}; [1, 2].forEach((n) => (table[n] = n));"),
  withNode("const table = {}; (() => { table.a = 1; })();"),
  withNode("const table = []; function fill(n) { if (n) fill(n - 1); table.push(n); } fill(3);"),
  withNode(
    "const table = new Map(); const put = (n) => table.set(n, n); const all = () => [1].forEach(put); all();",
  ),
  withNode("const Log = { add: (log) => log }; const f = () => Log.add([]);"),
  withNode("const none = []; const f = () => { const all = [...none]; const g = () => all.push(1); };"),
  withNode("const key = 'a'; const f = (draft) => { draft[key] = key; };"),
])("a module becomes a cell with the same lines: %s", (answer) => {
  const linked = request(answer);
  if ("error" in linked) throw new Error(linked.error.message);
  expect(createNotebook(linked.chain).problems).toEqual([]);
  const { source } = linked.chain.find(({ id }) => id === "answer")!;
  expect(source.split("\n")).toHaveLength(answer.split("\n").length + 1);
});

test.each([
  ['import { raft } from "lightcone/protocols/raft";', "may not import"],
  ['import { type State, raft } from "lightcone/protocols/raft"; raft();', "may not import"],
  ['import { checks } from "./supplied/../checks.ts";', "may not import"],
  ['export { raft } from "lightcone/protocols/raft";', "export ... from"],
  ['const f = () => import("lightcone/protocols/raft");', "not loaded"],
  ['import { two } from "./supplied/one.ts"; two;', "does not export `two`"],
  ["const all = []; const put = () => all.push(1); put(); const p = { init: () => put() };", "changes `all`"],
  ["const all = []; function init() { all.push(1); } init(); const p = { init };", "changes `all`"],
  ["let n = 0; const make = () => () => n++; make();", "changes `n`"],
  ["let term = 0; const f = () => ++term;", "changes `term`"],
  ["const seen = new Map(); function f() { [1].forEach((n) => seen.set(n, n)); }", "changes `seen`"],
  ["const disk = { log: [] as number[] }; const f = () => disk.log.push(1);", "changes `disk`"],
  ["const f = () => { (globalThis as any).leader = 1; };", "changes `globalThis`"],
  ["function make() { let leader; return defineProtocol({ init() { leader = 1; } }); }", "changes `leader`"],
])("an answer is refused at its line: %s", (code, message) => {
  expect(request(withNode(code))).toMatchObject({
    error: { cell: "answer", line: 2, message: expect.stringContaining(message) },
  });
});

test("a forgotten export is reported at its definition", () => {
  expect(request("\n\nconst node = 1;")).toMatchObject({
    error: { line: 3, hint: expect.stringContaining("`export`") },
  });
});

test("the files of an answer become cells, apart from the lab's files of the same names", () => {
  const disk = {
    "./checks.ts":
      'import { up } from "../up"; import { Node } from "./main.js"; export const node: Node = up;',
    "./../up.js": "export const up = 1;",
  };
  const answer = 'import { node } from "./checks"; export { node }; export type Node = number;';
  const own = readOwnFiles(tests, "./main.ts", answer, (id) => disk[id] ?? null);
  const { chain } = createStageRequest(tests, "checks.ts", answer, {}, own);
  expect(chain.slice(0, -1).map(({ id }) => id)).toEqual([
    "./../up.js",
    "./checks.ts",
    "answer",
    "supplied/one.ts",
    "checks.ts",
  ]);
  expect(createNotebook(chain).problems).toEqual([]);
});

test.each([
  ['import { effects } from "lightcone"; effects();', undefined],
  [
    'import { explore } from "lightcone"; explore();',
    'This answer may not import `explore` from "lightcone".',
  ],
  ['export { explore } from "lightcone";', "A file of a lab cannot use `export ... from`."],
  ['export * from "lightcone";', "A file of a lab cannot use `export ... from`."],
])("the imports of a lab also hold for the root: %s", (code, message) => {
  expect(request(withNode(code)).error?.message).toBe(message);
});

test.each([
  'import * as exports$supplied$47$one$46$ts from "lightcone/simulation"; import * as all from "./supplied/one.ts"; all.sweep;',
  "exports$checks$46$ts.checks;",
])("the names that link files are no way around the imports: %s", (code) => {
  const narrow = { ...tests, imports: ["lightcone/simulation: effects"] };
  expect(createStageRequest(narrow, "checks.ts", withNode(code)).error?.message).toContain("are reserved");
});

test.each([
  'import { one } from "./supplied/one"; one;',
  'import { two } from "./supplied/one"; two;',
  'import { checks } from "./checks"; checks;',
])("files that were read in advance give the same request or error for %s", (code) => {
  const outlined = JSON.parse(JSON.stringify(outlineTests(tests)));
  expect(Object.keys(outlined.files)).toEqual(["supplied/one.ts"]);
  expect(createStageRequest(outlined, "checks.ts", withNode(code))).toEqual(request(withNode(code)));
});

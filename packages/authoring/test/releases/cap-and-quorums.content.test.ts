/** What the figures of `cap` and `quorums` show for the settings that their texts ask readers to try. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { loadLesson } from "../load-lesson.ts";
import { course } from "../../src/course/folders.ts";
import { judgeRequest } from "../../src/exercises/judge-request.ts";
import { valueOf } from "./history.ts";
import { openRunner } from "./saved-edits.ts";

const { run, resultOf, attackOn, end } = openRunner();
afterAll(end);

const lessons = {
  cap: valueOf(await loadLesson(course, "cap")),
  quorums: valueOf(await loadLesson(course, "quorums")),
};

async function figure(slug, id, values = {}) {
  const lesson = lessons[slug];
  const inputs = lesson.inputs.map((input) => ({ ...input, value: values[input.name] ?? input.value }));
  const cell = lesson.cells.find((each) => each.id === id);
  const { error, outputs } = await resultOf({ ...lesson, inputs }, cell, id);
  expect(error).toBeNull();
  return outputs[0].shown.data;
}

const captionsOf = ({ captions }) => captions.filter(({ event }) => event !== null).map(({ text }) => text);

test.each([
  ["wait", "Waiting is consistent, but not available."],
  ["refuse", "refusing is consistent, but not available."],
  ["guess", "Guessing is available, but not consistent."],
])("if B chooses to %s, the scene names the promise that it breaks", async (whenCutOff, verdict) => {
  const captions = captionsOf(await figure("cap", "careful-b", { whenCutOff }));
  expect(captions).toHaveLength(4);
  expect(captions.at(-1)).toContain(verdict);
});

test("Ann and her node come first in the proof, with a careful B, and at the cash machine", async () => {
  const worlds = (await figure("cap", "two-worlds")).map(({ execution }) => execution);
  for (const { nodes } of [...worlds, await figure("cap", "careful-b")])
    expect(nodes).toEqual(["A", "B", "Ann", "Bob"]);
  expect((await figure("cap", "cash-day")).nodes).toEqual(["machine", "bank", "Ann", "Bob"]);
});

test("Ann asks for nothing in the execution in which she stays", async () => {
  const [, stays] = await figure("cap", "two-worlds");
  const { nodes, envelopes } = stays.execution;
  expect(envelopes.map(({ from }) => nodes[from])).toEqual(["Bob", "B"]);
});

const mayPay = lessons.cap.exercises.find(({ id }) => id === "may-pay");

async function cashDayWith(source, overdraftLimit = 50) {
  const inputs = lessons.cap.inputs.map((input) =>
    input.name === "overdraftLimit" ? { ...input, value: overdraftLimit } : input,
  );
  const { error, outputs } = await resultOf(
    { ...lessons.cap, inputs },
    { id: "may-pay", source },
    "cash-day",
  );
  expect(error).toBeNull();
  return outputs[0].shown.data;
}

const decisionsIn = ({ appearance }) =>
  appearance.narration.flatMap(({ text }) => /the machine (pays|refuses)/.exec(text)?.[1] ?? []);

test.each([
  [0, ["refuses", "refuses", "refuses"]],
  [50, ["pays", "refuses", "pays"]],
  [100, ["pays", "pays", "pays"]],
])("the slider gives a limit of %i to the reader's cash machine", async (limit, decisions) => {
  expect(decisionsIn(await cashDayWith(mayPay.solution.text, limit))).toEqual(decisions);
});

test("an overdraft has no invisible character, which a scene would draw as an escape", async () => {
  const drawn = JSON.stringify(await cashDayWith("const mayPay = () => true;"));
  expect(drawn).toContain("leaves it $80 below zero");
  expect(drawn).not.toMatch(/\p{Cf}/u);
});

test("the complaint about a refusal mentions Ann's deposit", async () => {
  const source = mayPay.solution.text.replace("paidOut + dollars", "Math.max(paidOut, 0) + dollars");
  const { outputs } = await run(judgeRequest(lessons.cap, mayPay, source));
  expect(outputs.at(-1).shown.data.findings.at(-1).says).toMatch(/has since .*taken in \$/);
});

const repairs = join(course, "lessons/00-first-course/04-cap/repairs/cut-the-cable");
const read = "return server.address;";
const copy = "server.sendCopy(address);";

function worldsAfter(old, replacement) {
  const { id, source } = lessons.cap.cells.find((cell) => cell.id === "read-and-write");
  expect(source).toContain(old);
  return resultOf(lessons.cap, { id, source: source.replace(old, replacement) }, "two-worlds");
}

test("the code in CAP's hint runs when it is pasted, and guesses wrong", async () => {
  const hints = await readFile(join(repairs, "hints.md"), "utf8");
  const { error, outputs } = await worldsAfter(read, /```ts\n([^`]+)```/.exec(hints)[1]);
  expect(error).toBeNull();
  const [, stays] = outputs[0].shown.data;
  expect(captionsOf(stays.execution).at(-1)).toContain("it's wrong in one");
});

test.each([
  [read, "server.address;", "onRead must return an address"],
  [read, "return server.adress;", "There is no server.adress"],
  [read, "return address;", "address is not defined"],
  [read, "return await server.askOther(100);", "onRead returned null"],
  [read, `server.address = server.askOther(); ${read}`, "Write await before"],
  [read, "return await server.askOther({ timeout: 100 });", "A timeout is a number"],
  [copy, "server.adress = address;", "There is no server.adress"],
  [copy, "server.sendCopy();", "sendCopy needs the address"],
  ['return "saved";', "", 'onWrite must return "saved"'],
])("a server that replaces `%s` by `%s` gets advice", async (old, slip, advice) => {
  const { error } = await worldsAfter(old, slip);
  expect(error.message).toContain(advice);
});

test.for([
  ["wrong-refuses-reads", ["Bob asks B"]],
  ["wrong-two-copies", ["Cut the link", "Ann moves house", "Bob asks B"]],
  ["wrong-asks-a", ["Cut the link", "Bob asks B"]],
  ["wrong-waits-for-b", ["Cut the link", "Ann moves house"]],
])("as an edit of what a server does, %s decides the game", { tags: "deep" }, async ([name, moves]) => {
  const source = await readFile(join(repairs, `${name}.ts`), "utf8");
  const { kind, details } = await attackOn(lessons.cap, { id: "read-and-write", source }, "cut-the-cable");
  expect(kind).toBe("refuted");
  expect(JSON.parse(/\[.*\]/.exec(details[0])[0])).toEqual(moves);
});

test("a server that answers nonsense loses the game as soon as Bob asks", async () => {
  const { id, source } = lessons.cap.cells.find((cell) => cell.id === "read-and-write");
  const edit = { id, source: source.replace(read, 'return "nonsense";') };
  const { kind, details } = await attackOn(lessons.cap, edit, "cut-the-cable");
  expect(kind).toBe("refuted");
  expect(details.join()).toContain("Bob asks B");
  expect(details.join()).not.toContain("Cut the link");
});

const sizes = [1, 2, 3].flatMap((w) => [1, 2, 3].map((r) => [w, r]));

test.each(sizes)("with W = %i and R = %i, Bob's address is new only if the quorums overlap", async (w, r) => {
  const captions = captionsOf(await figure("quorums", "overlap", { writeQuorum: w, readQuorum: r }));
  expect(captions).toHaveLength(3);
  expect(captions.at(-1)).toContain(`Bob gets the ${w + r > 3 ? "new" : "old"} address`);
});

test.each(["wait", "refuse", "guess", "label"])(
  "of the four options, only a guess is wrong: %s",
  async (inDoubt) => {
    const { verdict } = await figure("quorums", "game", { inDoubt });
    expect(verdict.kind).toBe(inDoubt === "guess" ? "illegal" : "ok");
  },
);

test("without its leader, etcd's larger side writes again after an election", async () => {
  async function writesAfter(cutForMs) {
    const source = `const cutOff = "the leader"; const cutForMs = ${cutForMs};`;
    const { error, outputs } = await resultOf(
      lessons.cap,
      { id: "the-partition", source },
      "stores-in-a-partition",
    );
    expect(error).toBeNull();
    return outputs[0].shown.data.rows[0][1];
  }
  expect(await writesAfter(0)).toBe("no answer");
  expect(await writesAfter(3000)).toBe("done");
});

test("Bob goes back to the old address, until his read stores what it has found", async () => {
  const { id, start, solution } = lessons.quorums.exercises.find(({ scene }) => scene === "stuck-write");
  async function readsWith({ text }) {
    const { error, outputs } = await resultOf(lessons.quorums, { id, source: text }, "stuck-write");
    expect(error).toBeNull();
    const { narration } = outputs[0].shown.data.appearance;
    return narration.flatMap((caption) => /Bob's read returns “(.*)”/.exec(caption.text)?.[1] ?? []);
  }
  expect(await readsWith(start)).toEqual(["9 New Lane", "3 Old Road"]);
  expect(await readsWith(solution)).toEqual(["9 New Lane", "9 New Lane"]);
});

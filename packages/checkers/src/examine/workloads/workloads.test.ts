import type { Value } from "@lightcone/simulation";
import { describe, expect, test } from "vitest";
import { type Call, final, flaws, judged, linesOf, refused, timeout } from "../fixtures/maelstrom.ts";
import { checked } from "../fixtures/recorded.ts";
import { entryOf, examine, reportText, workloadNames } from "../index.ts";
import { workloads } from "./workloads.ts";

const last = (value: Value, node = "n1"): Call => ["read", null, value, { ...final, node }];
const echo: Call = ["echo", "a", { type: "echo_ok", echo: "a" }];

test("every echo must come back unchanged, unless a fault excuses it", () => {
  const unanswered: Call[] = [echo, ["echo", "b", "b", timeout]];
  expect(flaws("echo", [echo])).toBe("");
  expect(flaws("echo", [["echo", "a", { echo: "b" }]])).toBe("echo invalid");
  expect(flaws("echo", unanswered)).toBe("availability invalid");
  expect(flaws("echo", [...unanswered, ["kill", null, null, { process: "nemesis" }]])).toBe("");
  expect(flaws("echo", unanswered, { availability: 0.5 })).toBe("");
  expect(flaws("echo", unanswered, { availability: 0.51 })).toBe("availability invalid");
});

test("the test's own faults do not count against the program", () => {
  const fault: Call = ["kill", null, null, { process: "nemesis" }];
  const adds = (count: number, error?: string): Call[] => Array(count).fill(["add", 1, 1, refused(error)]);
  expect(flaws("g-counter", [...adds(1), last(0)])).toBe("progress invalid");
  expect(flaws("g-counter", [fault, ...adds(9), last(0)])).toBe("progress unknown");
  expect(flaws("g-counter", [fault, ...adds(10), last(0)])).toBe("progress invalid");
  expect(flaws("g-counter", [fault, ...adds(10, "node-down"), last(0)])).toBe("progress unknown");
  const total = (error?: string) =>
    flaws("g-counter", [fault, ["add", 1], ...adds(1, error), last(1)], { availability: 1 });
  expect([total("node-down"), total()]).toEqual(["", "availability invalid"]);
});

test("ids are compared exactly, also beyond 2^53", () => {
  const text = linesOf([
    ["generate", null, "X"],
    ["generate", null, "Y"],
  ]).replace('"X"', "9007199254740992");
  const outcome = (id: string) => checked(text.replace('"Y"', id), { workload: "unique-ids" }).outcome;
  expect(["9007199254740993", "9007199254740992"].map(outcome)).toEqual(["valid", "invalid"]);
});

describe("sets and counters", () => {
  const add: Call = ["add", 1];
  const open: Call = ["add", 2, 2, timeout];

  test("a report names the requests and their lines", () => {
    const report = judged("broadcast", [["broadcast", 7], last([], "n2"), last([7])]);
    expect(reportText(report)).toContain(
      "✗ fails the workload broadcast.\n  ✗ convergence: The final read() by client 0 at n2 (line 4) lacks 7, although broadcast(7) by client 0 (line 2) was acknowledged.",
    );
    expect(entryOf(report)).toMatchObject({ outcome: "invalid", workload: { line: 4, requests: 3 } });
  });

  test.each<[string, Call[], string]>([
    ["a stale read", [["read", null, null], last([1])], ""],
    ["an open addition that is lost", [open, last([1])], ""],
    ["an open addition that was read", [open, ["read", null, [2]], last([1])], "convergence invalid"],
    ["an invented element", [last([1, 5])], "integrity invalid"],
    ["a refused element", [["add", 2, 2, refused()], last([1, 2])], "integrity invalid"],
    ["an early element", [["read", null, [2]], ["add", 2], last([1, 2])], "integrity invalid"],
    ["no final read", [["read", null, []]], "convergence unknown"],
    ["a read after a pause", [["read", null, [], { time: 1e10 }]], "convergence invalid"],
    ["a silent node", [last([1]), ["read", null, null, { ...final, ...timeout }]], "convergence unknown"],
    ["a number as the result", [last(1)], "replies invalid"],
  ])("a set with %s", (_, calls, expected) => expect(flaws("g-set", [add, ...calls])).toBe(expected));

  test("a counter ends with or without each open addition", () => {
    const passes = (sum: number) => flaws("pn-counter", [["add", -1], open, last(sum)]) === "";
    expect([-2, -1, 0, 1, 2].filter(passes)).toEqual([-1, 1]);
  });

  test("a file that is cut off never passes", () => {
    expect(checked(`${linesOf([add, last(1)])}{"process":`, { workload: "g-counter" }).outcome).toBe(
      "unknown",
    );
  });
});

describe("lin-kv", () => {
  const missing = refused("key-does-not-exist");
  const write: Call = ["write", [0, 1]];
  const read = (value: Value, fields = {}): Call => ["read", [0, null], [0, value], fields];
  const cas = (from: number): Call => ["cas", [0, [from, 3]], null, refused("precondition-failed")];

  test.each<[string, Call[], string]>([
    ["true errors", [read(null, missing), write, cas(2), read(1)], ""],
    ["only missing keys", [["write", [0, 1], null, missing], read(null, missing)], "progress invalid"],
    ["a forgotten write", [write, read(null, missing)], "linearizable invalid"],
    ["a read of null", [write, read(null)], "linearizable invalid"],
    ["a false comparison", [write, cas(1), read(1)], "linearizable invalid"],
    ["a value before any write", [read(0), write], "linearizable invalid"],
    ["no recovery", [write, read(1), read(null, { ...final, ...timeout })], "progress invalid"],
    ["no read", [write], "progress unknown"],
  ])("%s", (_, calls, expected) => expect(flaws("lin-kv", calls)).toBe(expected));

  test("errors can be ignored, as in Maelstrom", () => {
    const calls = [write, read(null, missing), read(1)];
    expect(judged("lin-kv", calls).workload?.line).toBe(4);
    expect(flaws("lin-kv", calls, { failMeans: "not" })).toBe("");
  });
});

describe.each([
  ["txn-rw-register", "w", 1],
  ["txn-list-append", "append", [1]],
] as const)("%s", (name, f, value) => {
  const write: Call = ["txn", [[f, 0, 1]]];
  const read = (result: Value): Call => ["txn", [["r", 0, null]], [["r", 0, result]]];
  const weak = { consistencyModels: ["read-committed"] } as const;

  test("each consistency model must hold", () => {
    const stale = [write, read(null), read(value)];
    expect(flaws(name, stale)).toBe("strict-serializable invalid");
    expect(flaws(name, stale, weak)).toBe("");
    expect(flaws(name, stale, { ...weak, level: "strong-session-serializable" })).toBe(
      "strong-session-serializable invalid",
    );
  });

  test("a store that forgets or refuses all writes fails", () => {
    expect(flaws(name, [write, read(null)], weak)).toBe("visibility unknown");
    expect(flaws(name, [write, ...Array(20).fill(read(null))], weak)).toBe("visibility invalid");
    expect(flaws(name, [["txn", write[1], null, refused()], read(null)])).toContain("progress invalid");
  });

  test("a reply must repeat the steps", () => {
    expect(flaws(name, [["txn", write[1], []]])).toBe("replies invalid");
  });
});

describe("kafka", () => {
  const send = (offset: number, message: string): Call => [
    "send",
    [["send", "k", message]],
    [["send", "k", [offset, message]]],
  ];
  const poll = (k: Value[], fields = {}): Call => ["poll", [["poll"]], [["poll", { k }]], fields];
  const [a, b, c] = [
    [0, "a"],
    [5, "b"],
    [9, "c"],
  ];
  const all = poll([a, b, c]);
  const reread = (k: Value[]): Call => ["poll", [["poll", { k: 0 }]], [["poll", { k }]], final];
  const commit: Call = ["commit_offsets", { k: 0 }];
  const list = (k: number): Call => ["list_committed_offsets", ["k"], { k }];

  test.each<[string, Call[], string]>([
    ["gaps and partial polls", [poll([]), poll([a]), poll([b, c])], ""],
    ["a new assignment", [all, ["assign", ["k"]], poll([b])], ""],
    ["a final poll without its result", [poll([a]), ["poll", [["poll"]], [["poll"]], final]], ""],
    ["a repeated poll", [all, poll([c])], "order invalid"],
    ["a skip between polls", [poll([a]), poll([c])], "order invalid, delivery invalid"],
    [
      "a skip at the requested offset",
      [all, ["poll", [["poll", { k: 1 }]], [["poll", { k: [c] }]]]],
      "order invalid",
    ],
    ["a send that goes back", [send(7, "d"), poll([a, b, [7, "d"], c])], "order invalid"],
    ["a shared offset", [send(9, "d"), all], "offsets invalid, delivery invalid"],
    ["a duplicate", [poll([a, b, c, [10, "c"]])], "offsets invalid"],
    ["an invented message", [poll([a, b, c, [10, "x"]])], "integrity invalid"],
    ["a lost beginning", [poll([b, c])], "delivery invalid"],
    ["a lost end", [poll([a, b]), poll([], final)], "delivery invalid"],
    ["a log that vanishes after it was polled", [all, reread([])], "delivery invalid"],
    ["one stale final poll", [all, reread([a, b, c]), reread([])], ""],
    ["only empty polls", Array(20).fill(poll([])), "delivery invalid"],
    ["no final poll", [poll([a])], "delivery unknown"],
    ["a right commit", [all, commit, list(1)], ""],
    ["an invented commit", [all, commit, list(9)], "commits invalid"],
  ])("%s", (_, calls, expected) =>
    expect(flaws("kafka", [send(0, "a"), send(5, "b"), send(9, "c"), ...calls])).toBe(expected),
  );

  test("a program that drops all commits gets a note", () => {
    const notes = (k: number) =>
      judged("kafka", [["commit_offsets", { k: 5 }], ...Array(20).fill(list(k))]).notes;
    expect([notes(0), notes(5)]).toEqual([[expect.stringContaining("seems to drop them")], []]);
  });
});

test("a file or an option that does not fit gets advice", () => {
  const message = (options: object) => entryOf(examine(linesOf([echo]), { file: "h", ...options })).message;
  expect(message({ workload: "kafka" })).toContain("Try --workload echo");
  expect(message({})).toContain("--workload echo");
  expect(message({ availability: 1 })).toContain("add --workload");
  expect(message({ workload: "echo", model: "set" })).toContain("already decides --model");
});

test("no value in a request or reply crashes a judge", () => {
  const values = [
    null,
    1.5,
    "x",
    [],
    {},
    [[]],
    [0, 1],
    { k: "x" },
    [["r", 0, {}]],
    [["poll"]],
    [["poll", { k: [1] }]],
    [["send", "k", 1]],
  ];
  const kinds = workloadNames.flatMap((workload) =>
    Object.keys(workloads[workload].requests)
      .flatMap((f) => values.flatMap((a) => values.map((b) => linesOf([[f, a, b, final]]))))
      .map((text) => examine(text, { file: "h", workload }).kind),
  );
  expect(new Set(kinds)).toEqual(new Set(["checked", "unreadable"]));
});

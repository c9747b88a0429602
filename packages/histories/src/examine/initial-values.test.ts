import { describe, expect, test } from "vitest";
import { examine } from "./examine.ts";
import { checked, oneByOne, put, read, type Step, txn } from "./fixtures/recorded.ts";
import { reportText } from "./text.ts";

describe("EXAMINE-3: the initial value", () => {
  test.each<[string, Step[], unknown[]]>([
    ["a register", [read(0), put("write", 9), read(9)], [0]],
    ["each key", [read(0, "a"), read(0, "b"), put("write", 1, "c")], [0, 0]],
    ["a flag", [read(false), put("write", true)], [false]],
    ["a text", [read(""), put("write", "a")], [""]],
    ["registers with one value", [txn(["r", "x", 0], ["w", "x", 1]), txn(["r", "y", 0])], [0, 0]],
    ["a multi-register", [txn(["read", "x", 0], ["write", "x", 1])], [0]],
  ])("is inferred for %s, and the verdict says so", (_, steps, values) => {
    const report = checked(oneByOne(...steps));
    expect([report.outcome, report.initial.map(({ value }) => value)]).toEqual(["valid", values]);
    expect(reportText(report)).toMatch(/✓ .*, with the initial value/);
  });

  test.each<[string, Step[], unknown]>([
    ["a register", [read(734211), put("write", 1), read(1)], 734211],
    ["each key", [read(7, "a"), read(7, "b"), put("write", 1, "c")], 7],
    ["a compare-and-set", [[{ f: "cas", from: 4, to: 5 }, true], read(5)], 4],
    ["a text that grows", [put("append", "b", "k"), [{ f: "get", key: "k" }, "ab"]], "a"],
    ["a counter", [read(100), put("add", 1), read(101)], 100],
    ["a set", [read([2, 1]), put("add", 3), read([1, 2, 3])], [1, 2]],
    ["registers", [txn(["r", "x", 7], ["w", "x", 1]), txn(["r", "y", 7])], 7],
    ["a multi-register", [txn(["read", "x", 5], ["write", "x", 1])], { x: 5 }],
  ])("must be given for %s if it may be garbage", (_, steps, initial) => {
    const text = oneByOne(...steps);
    const { kind, choices } = examine(text, { file: "h" });
    expect([kind, choices[1].value]).toEqual(["unclear", initial]);
    expect(checked(text, { initial }).outcome).toBe("valid");
  });

  test("a violation names the value that was given", () => {
    expect(reportText(checked(oneByOne(read(null)), { initial: 1 }))).toContain(
      "began with 1, the value of --initial",
    );
  });

  test.each<[string, Step[]]>([
    ["keys", [read(5, "x"), read(6, "y"), read(null, "z")]],
    ["registers", [txn(["r", "x", 5], ["w", "x", 1]), txn(["r", "y", 6], ["r", "z", null])]],
  ])("must be given for %s that begin with different values", (_, steps) => {
    const text = oneByOne(...steps);
    const initial = { x: 5, y: 6 };
    expect(examine(text, { file: "h" })).toMatchObject({
      kind: "unclear",
      choices: [{ value: null }, { value: initial }],
    });
    expect(checked(text, { initial }).outcome).toBe("valid");
  });

  test.each<[string, Step[]]>([
    ["a read from the future", [read(1), put("write", 1)]],
    ["a read of a failed write", [[{ f: "write", value: 1 }, "failed"], read(1)]],
    [
      "a read of a failed append",
      [
        [{ f: "append", key: "k", value: "b" }, "failed"],
        [{ f: "get", key: "k" }, "b"],
      ],
    ],
    ["two initial values", [read(1), read(2)]],
    ["a value that appears after a write", [put("write", 1), read(7)]],
    ["a lost increment", [put("add", 1), read(0)]],
    ["an increment that failed", [[{ f: "add", value: 1 }, "failed"], read(1)]],
    ["an element from the future", [read([1]), put("add", 1)]],
    ["a transaction that reads from the future", [txn(["r", "x", 1]), txn(["w", "x", 1])]],
    ["the same in a multi-register", [txn(["read", "x", 1]), txn(["write", "x", 1])]],
    ["a transaction that reads garbage after a write", [txn(["w", "x", 1]), txn(["r", "x", 7])]],
  ])("does not hide %s", (_, steps) => {
    expect(checked(oneByOne(...steps))).toMatchObject({ outcome: "invalid" });
  });

  test("a value that is written too is named, and the option makes it count", () => {
    const text = oneByOne(read(1, "a"), put("write", 1, "a"), read(0, "b"));
    expect(reportText(checked(text))).toContain(`add --initial '{"a":1}'`);
    expect(checked(text, { initial: { a: 1 } })).toMatchObject({ outcome: "valid", initial: [{ key: "b" }] });
  });

  test("the evidence blames the stale read, not the first read", () => {
    const report = checked(oneByOne(read(0), put("write", 9), read(0)));
    expect(report.linearizability).toMatchObject({ evidence: { blocking: { client: "c2" } } });
  });

  test("several values are listed, and none is chosen", () => {
    const text = oneByOne(
      [{ f: "cas", from: 1, to: 3 }, "lost"],
      [{ f: "cas", from: 2, to: 3 }, "lost"],
      read(3),
    );
    expect(reportText(examine(text, { file: "h" }))).toMatch(/^! .*--initial 1 .*--initial 2 /s);
    expect(checked(text, { initial: 2 }).outcome).toBe("valid");
  });

  test("a given value is never replaced, and one of the wrong type is refused", () => {
    expect(checked(oneByOne(read(0)), { initial: null }).outcome).toBe("invalid");
    expect(examine(oneByOne([{ f: "dequeue" }, 1]), { file: "h", initial: 1 })).toMatchObject({
      reason: "--initial is 1, but the state of a queue is a list, such as [].",
    });
  });
});

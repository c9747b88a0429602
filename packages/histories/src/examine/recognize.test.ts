import { describe, expect, test } from "vitest";
import { examine } from "./examine.ts";
import { checked, oneByOne, put, read, type Step, txn } from "./fixtures/recorded.ts";
import { entryOf, statusOf } from "./json.ts";
import { reportText } from "./text.ts";

const transfer: Step = put("transfer", { from: "a", to: "b", amount: 1 });

describe("EXAMINE-1: the data type", () => {
  test.each<[string, Step[]]>([
    ["register", [put("write", 1), read(1)]],
    ["cas-register", [put("write", 1), [{ f: "cas", from: 1, to: 2 }, true]]],
    ["key-value", [put("put", "a", "k"), [{ f: "get", key: "k" }, "a"]]],
    ["queue", [put("enqueue", 1), [{ f: "dequeue" }, 1]]],
    ["stack", [put("push", 1), [{ f: "pop" }, 1]]],
    ["log", [put("append", 1), read([1])]],
    ["counter", [put("add", 2), read(2)]],
    ["set", [put("add", 2), read([2])]],
    ["set", [put("broadcast", 2), read([2])]],
    ["whole-set", [...Array.from({ length: 201 }, (_, i) => put("add", i)), read([...Array(201).keys()])]],
    ["mutex", [[{ f: "acquire" }], [{ f: "release" }]]],
    ["fenced-lock", [[{ f: "acquire" }, 7], [{ f: "release" }]]],
    ["multi-register", [txn(["write", "x", 1]), txn(["read", "x", 1])]],
    ["multi-register", [txn(["w", "x", 1]), txn(["w", "x", 1]), txn(["r", "x", 1])]],
    ["rw-register", [txn(["w", "x", 1]), txn(["r", "x", 1])]],
    ["list-append", [txn(["append", "x", 1]), txn(["r", "x", [1]])]],
    ["set-add", [txn(["add", "x", 1]), txn(["r", "x", [1]])]],
    ["mixed", [txn(["append", "x", 1], ["w", "y", 1]), txn(["r", "x", [1]], ["r", "y", 1])]],
    ["bank", [read({ a: 5, b: 5 }), transfer, read({ a: 4, b: 6 })]],
  ])("%s is recognized, and the report says so", (model, steps) => {
    const report = checked(oneByOne(...steps));
    expect(report).toMatchObject({ model, outcome: "valid" });
    expect(reportText(report)).toContain(`The data type ${model} was recognized from`);
  });

  test.each<[string, (key: string) => Step[], Step[]]>([
    ["counter", (key) => [put("add", 1, key), read(1, key)], [read(2, "b")]],
    ["set", (key) => [put("add", key, key), read([key], key)], [read(["a", "b"], "b")]],
    [
      "bank",
      (key) => [
        read({ a: key === "a" ? 1 : 2 }, key),
        put("transfer", { from: "a", to: "a", amount: 1 }, key),
        read({ a: key === "a" ? 1 : 2 }, key),
      ],
      [read({ a: 1 }, "b")],
    ],
  ])("a %s under independent keys is checked for each key", (model, of, wrong) => {
    const steps = [...of("a"), ...of("b")];
    expect(checked(oneByOne(...steps))).toMatchObject({ model, outcome: "valid", keys: { valid: 2 } });
    expect(checked(oneByOne(...steps, ...wrong)).keys).toMatchObject({
      valid: 1,
      invalid: ["b"],
      shown: "b",
    });
  });

  test("a bank is never checked as a register", () => {
    const lone = oneByOne(read({ a: 5, b: 5 }));
    expect(reportText(examine(lone, { file: "h" }))).toMatch(/--model bank.*\n.*--model register/);
    expect(checked(lone, { total: 11 })).toMatchObject({ model: "bank", outcome: "invalid" });
    const failed = oneByOne([transfer[0], "failed"], read({ a: 5, b: 5 }));
    expect(checked(failed)).toMatchObject({ model: "bank", outcome: "unknown" });
    expect(checked(failed).why).toContain("--total");
    expect(examine(failed, { file: "h", model: "register" })).toMatchObject({
      kind: "unclear",
      choices: [{ value: "bank" }],
    });
  });

  test("values that fit neither a counter nor a set lead to a question", () => {
    expect(examine(oneByOne(put("add", 1), read(1), read([1])), { file: "h" })).toMatchObject({
      kind: "unclear",
      choices: [{ value: "counter" }, { value: "set" }],
    });
  });

  test("a read of a list is not taken for the initial value of a register of numbers", () => {
    expect(examine(oneByOne(read([1, 2]), put("write", 3)), { file: "h" }).kind).toBe("unclear");
  });

  test("an unknown operation or step is named with its line", () => {
    const first = "; we fly\n{:process 0, :type :invoke, :f :write, :value 1}\n";
    expect(reportText(examine(`${first}{:process 1, :type :invoke, :f :fly}`, { file: "h" }))).toMatch(
      /^! h:3 .*closest one is register, which has read and write, but not "fly"/,
    );
    const step = "\n{:process 0, :type :invoke, :f :txn, :value [[:swap 1 2]]}";
    expect(reportText(examine(step, { file: "h" }))).toMatch(/^! h:2 .*"swap"/);
  });

  test("a data type that does not fit the steps is refused", () => {
    const text = oneByOne(txn(["append", "x", 1]));
    expect(examine(text, { file: "h", model: "rw-register" })).toMatchObject({
      choices: [{ value: "list-append" }],
    });
  });
});

describe("EXAMINE-2: a history that no system could fail", () => {
  test.each<[string, Step[]]>([
    ["has no operation", []],
    ["has only a failed transaction", [[{ f: "txn", value: [["append", "x", 1]] }, "failed"]]],
    ["has only failed operations", [[{ f: "write", value: 1 }, "failed"], read("failed")]],
    ["has only operations with an unknown outcome", [[{ f: "write", value: 1 }, "lost"], read("lost")]],
    ["only writes", [put("write", 1)]],
    ["only appends in transactions", [txn(["append", "x", 1])]],
    ["has no answer to a read", [put("write", 1), read("lost")]],
  ])("is untested if it %s", (_, steps) => {
    const report = checked(oneByOne(...steps));
    expect(statusOf({ entries: [entryOf(report)] })).toBe(2);
    expect(reportText(report)).toContain("? untested.");
    expect(reportText(report)).not.toContain("✓");
  });

  test("a table in which no operation has an end is untested", () => {
    expect(checked("client,f,value,start,end\nAnn,write,1,0,\nBob,read,,25,\n").outcome).toBe("empty");
  });

  test("rounded times do not hide a stale read", () => {
    const table = (minutes: number[]) =>
      ["client,f,value,start,end", "Ann,write,1,@,@", "Bob,read,,@,@"]
        .join("\n")
        .replaceAll("@", () => `2024-05-06 07:0${minutes.shift()}`);
    expect(checked(table([1, 1, 1, 1]))).toMatchObject({
      outcome: "unknown",
      why: expect.stringContaining("too coarse"),
    });
    expect(checked(table([1, 2, 2, 2])).outcome).toBe("unknown");
    expect(checked(table([1, 2, 3, 4])).outcome).toBe("invalid");
    expect(checked(table([3, 4, 1, 2])).outcome).toBe("valid");
  });

  test("rounded times do not hide a stale read in JSON on a single line", () => {
    const times = { start: "2024-05-06 07:01", end: "2024-05-06 07:01" };
    const operations = [
      { client: "Ann", f: "write", value: 1, ...times },
      { client: "Bob", f: "read", value: null, ...times },
    ];
    expect(checked(JSON.stringify(operations)).why).toContain("too coarse");
  });

  test("the order of the lines does not hide a stale read that the times show", () => {
    const log = (value: string) => `{:process 1 :type :invoke :f :read :time 3000}
      {:process 1 :type :ok :f :read :value ${value} :time 4000}
      {:process 0 :type :invoke :f :write :value 1 :time 1000}
      {:process 0 :type :ok :f :write :value 1 :time 2000}`;
    const unclear = examine(log("0"), { file: "h", initial: 0 });
    const outcomes = unclear.choices.map(
      ({ value }) => checked(log("0"), { initial: 0, mapping: value }).outcome,
    );
    expect(outcomes).toEqual(["invalid", "valid"]);
    expect(examine(log("1"), { file: "h", initial: 0 }).kind).toBe("unclear");
    expect(checked(log("2"), { initial: 0 }).outcome).toBe("invalid");
  });

  test("a missing operation at the end of a cut file is not blamed on the system", () => {
    const text = `{"client": 1, "f": "read", "value": 1, "start": 5, "end": 6}\n{"client": 2, "f": "write", "val`;
    expect(examine(text, { file: "h", initial: 0 })).toMatchObject({ kind: "unreadable", line: 2 });
  });

  test("the valid beginning of a file that is cut off is not a pass either", () => {
    const text =
      "{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value 0}\n{:process 0 :ty";
    expect(checked(text)).toMatchObject({ outcome: "unknown", why: expect.stringContaining("cut off") });
  });
});

import { deep } from "@lightcone/config/covered";
import { type HistoryEvent, historyToJson, toJepsenEdn } from "@lightcone/simulation";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { keyValue } from "../specifications/key-value.ts";
import { casRegister } from "../specifications/register.ts";
import { randomHistories } from "./fixtures/random-history.ts";
import { operationLines } from "./fixtures/operation-lines.ts";
import { operationsOf } from "./operation.ts";
import { readHistory } from "./read-history.ts";

const log = `INFO  jepsen.util - 0\t:invoke\t:read\tnil
INFO  jepsen.util - 1\t:invoke\t:write\t3
INFO  jepsen.util - 0\t:ok\t:read\tnil
INFO  jepsen.util - 1   :info   :write  :timed-out
INFO  jepsen.util - 0\t:invoke\t:cas\t[3 4]
INFO  jepsen.core - Waiting
INFO  jepsen.util - :nemesis :info :start nil
INFO  jepsen.util - 0\t:fail\t:cas\t[3 4]
INFO  jepsen.util - 6\t:invoke\t:read\tnil

INFO  jepsen.util - 6\t:fail\t:read\t:timed-out
INFO  jepsen.util - 6\t:invoke\t:cas\t[1 2]
INFO  jepsen.util - 6\t:ok\t:cas\t[1 2]
`;

describe("H2 log lines, such as the recordings of etcd", () => {
  it("a failed compare-and-set happened and returned false, and a failed read has an unknown value", () => {
    expect(operationLines(log)).toEqual([
      "0 read() → null 2",
      "1 write(3) → ? …",
      "0 cas(3, 4) → false 5",
      "6 read() → ? …",
      "6 cas(1, 2) → true 9",
    ]);
    expect(readHistory(log, { file: "" })).toMatchObject({
      format: "log",
      failMeans: "happened",
      skipped: 2,
    });
  });

  it("unless the option says that :fail means that the operation did not happen", () => {
    expect(operationLines(log, { failMeans: "not" })).toEqual([
      "0 read() → null 2",
      "1 write(3) → ? …",
      "6 cas(1, 2) → true 9",
    ]);
  });
});

describe("H2 H3 EDN, as Jepsen and Knossos write it", () => {
  const edn = `; a register
[{:process 4, :type :invoke, :f :write, :value 2, :time 1000}
 {:process :nemesis, :type :info, :f :isolate, :value nil, :time 1500}
 {:process 4, :type :ok, :f :write, :value 2, :time 2999}
 {:process 6, :type :invoke, :f :read, :value 5, :time 2500}
 {:process 6, :type :ok, :f :read, :value nil, :time 5000}
 {:process 7, :type :invoke, :f :read, :value nil, :time 6000}
 {:process 7, :type :ok, :f :read, :value 2, :time 7000}
 #jepsen.history.Op{:process 7, :type :invoke, :f :cas, :value [2 1], :time 8000}
 {:process 7, :type :fail, :f :cas, :value [2 1], :time 9000}]`;

  it("a read of nil has an unknown value, and a failed operation did not happen", () => {
    expect(operationLines(edn)).toEqual(["4 write(2) 1", "6 read() → ? …", "7 read() → 2 5"]);
    expect(operationLines(edn, { failMeans: "happened" }).at(-1)).toBe("7 cas(2, 1) → false 7");
  });

  it("clients can have names", () => {
    const named = "{:process :ann, :type :invoke, :f :write, :value 1}";
    expect(readHistory(named, { file: "" })).toMatchObject({
      skipped: 0,
      events: [{ kind: "invoke", client: "ann", operation: { f: "write", value: 1 } }],
    });
  });

  it("a recording with only nemesis actions is an empty history", () => {
    const nemesis = "{:process :nemesis, :type :info, :f :start, :value nil}";
    expect(readHistory(nemesis, { file: "" })).toMatchObject({ kind: "history", events: [], skipped: 1 });
    expect(operationLines(nemesis.replace(":nemesis", "nil"))).toEqual([
      "recorded:1  the :process is null, but must be a number or a name",
    ]);
    expect(operationLines('{:process "7" :type :invoke :f :read}')).toEqual(["7 read() → ? …"]);
  });

  it("times become microseconds and never run backward", () => {
    const reading = readHistory(edn, { file: "" });
    expect(reading.kind === "history" && reading.events.map(({ at }) => at)).toEqual([
      1, 2, 2, 5, 6, 7, 8, 9,
    ]);
  });

  it("without times, events are one microsecond apart", () => {
    const reading = readHistory(edn.replace(", :time 8000", ""), { file: "" });
    expect(reading.kind === "history" && reading.events.map(({ at }) => at)).toEqual([
      0, 1, 2, 3, 4, 5, 6, 7,
    ]);
  });

  it("values can be pairs of a key and a value", () => {
    const keyed = `{:process 0 :type :invoke :f :cas :value ["x" [1 2]]} {:process 1 :type :invoke :f :read :value ["y" nil]}
{:process 0 :type :ok :f :cas :value ["x" [1 2]]} {:process 1 :type :ok :f :read :value ["y" 3]}`;
    expect(operationLines(keyed)).toEqual(['0 cas("x", 1, 2) → true 2', '1 read("y") → 3 3']);
  });

  it("a key-value history has the key beside the value", () => {
    const pairs = `{:process 0, :type :invoke, :f :append, :key "0", :value "x 0 0 y"}
{:process 1, :type :invoke, :f :get, :key "0", :value nil}
{:process 0, :type :ok, :f :append, :key "0", :value "x 0 0 y"}
{:process 1, :type :ok, :f :get, :key "0", :value ""}`;
    expect(operationLines(pairs)).toEqual(['0 append("0", "x 0 0 y") 2', '1 get("0") → "" 3']);
  });

  it("a transaction keeps only the steps with known values", () => {
    const txn = `{:process 0 :type :invoke :f :txn :value [[:read :x nil] [:read :y nil] [:write :y 2]]}
{:process 0 :type :ok :f :txn :value [[:read :x 1] [:read :y nil] [:write :y 2]]}`;
    expect(operationLines(txn)).toEqual([
      '0 txn([["read","x",null],["write","y",2]]) → [["read","x",1],["write","y",2]] 1',
    ]);
  });

  it("a completed value that differs from the invoked one is a result", () => {
    const lock = `{:process 0 :type :invoke :f :acquire} {:process 0 :type :ok :f :acquire :value 7}
{:process 0 :type :invoke :f :release} {:process 0 :type :fail :f :release :error :not-held}
{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value #{3 1 2}}`;
    expect(operationLines(lock)).toEqual(["0 acquire() → 7 1", "0 read() → [1,2,3] 5"]);
  });

  it("H4 the kernel's EDN is read", async () => {
    const shape = { clients: 3, most: 8, withOpen: true, areUnique: true } as const;
    const histories = fc.oneof(
      randomHistories({
        ...shape,
        specification: keyValue,
        operations: [
          { f: "get", key: "x" },
          { f: "append", key: "x", value: "a" },
        ],
        lies: ["b"],
      }),
      randomHistories({
        ...shape,
        specification: casRegister,
        operations: [
          { f: "read", key: 1 },
          { f: "write", key: 1, value: 1 },
          { f: "cas", key: 1, from: 1, to: 2 },
        ],
        lies: [true, 1],
      }),
    );
    const shown = (history: readonly HistoryEvent[]) =>
      operationsOf(history).map(({ operation, result, returned }) => ({ operation, result, returned }));
    await fc.assert(
      fc.property(histories, (history) => {
        // These options take a failed read or write as unknown, so the history is exported without its failures.
        const failed = new Set(
          history.filter(({ kind }) => kind === "fail").map(({ client, id }) => `${client} ${id}`),
        );
        const kept = history.filter(({ client, id }) => !failed.has(`${client} ${id}`));
        if (kept.length === 0) return;
        const reading = readHistory(toJepsenEdn(kept), {
          file: "",
          failMeans: "happened",
          nilMeans: "nothing",
        });
        expect(reading.kind === "history" && shown(reading.events)).toEqual(shown(kept));
      }),
    );
  });

  it("H4 so is the EDN of its first release", () => {
    const released = `{:index 0, :type :invoke, :process 0, :f :cas, :value ["x" {:from 1, :to 2}], :time 0}
{:index 1, :type :ok, :process 0, :f :cas, :value ["x" {:from 1, :to 2}], :result false, :time 1000}`;
    expect(operationLines(released)).toEqual(['0 cas("x", 1, 2) → false 1']);
    const txn = `{:type :invoke, :process 0, :f :txn, :value [["read" "x" nil]]}
{:type :ok, :process 0, :f :txn, :value [["read" "x" nil]], :result [["read" "x" 4]]}`;
    expect(operationLines(txn)).toEqual(['0 txn([["read","x",null]]) → [["read","x",4]] 1']);
  });
});

describe("H4 our own JSON", () => {
  const history: readonly HistoryEvent[] = [
    { kind: "invoke", client: "c1", id: "1", operation: { f: "read" }, result: null, at: 0 },
    { kind: "ok", client: "c1", id: "1", operation: { f: "read" }, result: null, at: 5 },
  ];
  const json = historyToJson(history);

  it("is read back unchanged, including reads of null", () => {
    expect(readHistory(json, { file: "" })).toEqual({
      kind: "history",
      format: "lightcone",
      events: history,
      failMeans: null,
      skipped: 0,
    });
  });

  it.each([
    [
      json.replace('"ok"', '"okay"'),
      'recorded:3  history.events[1].kind is "okay": give "invoke" or "ok" or "fail" or "info".',
    ],
    [json.replace('"version":1', '"version":9'), /^recorded:1 {2}The history has version 9/],
    [json.slice(0, -12), /^recorded:3 {2}The history is not JSON/],
    [
      json.replaceAll('"kind"', '"client":"}{\\"[","kind"').replace('"invoke"', '"ok"'),
      /^recorded:2 {2}history.events\[0\], the ok/,
    ],
  ])("says in which line it is wrong", (text, expected) => {
    const [sentence] = operationLines(text);
    if (typeof expected === "string") expect(sentence).toBe(expected);
    else expect(sentence).toMatch(expected);
  });
});

describe("H4 files from any program", () => {
  const edn = "{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value 1}\n";
  const json = historyToJson([
    { kind: "invoke", client: "c1", id: "1", operation: { f: "read" }, result: null, at: 0 },
  ]);
  it.each([log, edn, json])("a byte order mark and other line endings change nothing", (text) => {
    const expected = readHistory(text, { file: "" });
    expect(expected.kind).toBe("history");
    for (const end of ["\n", "\r\n", "\r"])
      expect(readHistory(`\ufeff${text.replaceAll("\n", end)}`, { file: "" })).toEqual(expected);
  });

  it("lines are counted correctly with any line endings", () => {
    for (const end of ["\n", "\r\n", "\r"])
      expect(operationLines(`${edn}{:process 0}`.replaceAll("\n", end))).toEqual([
        "recorded:3  the operation has no :type",
      ]);
  });

  it("a damaged recording gives a history, or a line with a reason", async () => {
    const pieces = ["[", "]", "{", "}", ")", "#{", '"', "\\", ":", "#", "nil", "\0", "1e999", ":ok", ":info"];
    const cut = fc.record({ at: fc.nat(), most: fc.nat(5), piece: fc.constantFrom("", ...pieces) });
    const recordings = fc.constantFrom(
      log,
      edn,
      json,
      "0\t:invoke\t:txn\t[[:r 1 nil]]\n0\t:ok\t:txn\t[[:r 1 [2]]]\n",
      '{"process":0,"type":"invoke","f":"drain"}\n{"process":0,"type":"ok","f":"drain","value":[1]}',
      'client,f,value,result,start,end\n1,cas,"[1,2]",true,1,2\n2,read,,2,3,4\n',
    );
    let read = 0;
    await fc.assert(
      fc.property(recordings, fc.array(cut, { minLength: 1, maxLength: 3 }), (whole, cuts) => {
        const text = cuts.reduce((left, { at, most, piece }) => {
          const place = at % (left.length + 1);
          return left.slice(0, place) + piece + left.slice(place + most);
        }, whole);
        const reading = readHistory(text, { file: "" });
        if (reading.kind === "unreadable") {
          expect(reading.line).toBeGreaterThanOrEqual(1);
          expect(reading.line).toBeLessThanOrEqual(text.split("\n").length);
          return;
        }
        expect(operationsOf(reading.events).length).toBeLessThanOrEqual(reading.events.length);
        read++;
      }),
      { numRuns: deep(300, 1500) },
    );
    expect(read).toBeGreaterThan(0);
  });
});

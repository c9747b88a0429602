import { covered, deep } from "@lightcone/config/covered";
import { historyOf, type Interval } from "../../history/intervals.ts";
import { describe, expect, it } from "vitest";
import { checkTransactions } from "../check-transactions.ts";
import { parse, print, wholeSetEventsOf } from "../oracle/fixtures/notation.ts";
import { objectionsTo, openLevels } from "../oracle/fixtures/objections.ts";
import { randomAttempts } from "../oracle/fixtures/random-attempts.ts";
import { anomalyLines, levelsThat } from "../words.ts";

const check = (text: string) => checkTransactions(wholeSetEventsOf(parse(text)));
const inTurn = (calls: readonly Pick<Interval, "operation" | "result">[]) =>
  historyOf(calls.map((call, i) => ({ client: "Ann", ...call, from: 2 * i, to: 2 * i + 1 })));

describe("a set that is read whole", () => {
  it.each([
    ["add1(s,1) c1 add2(s,2) c2 r3(s,[2,1]) c3", [], 6],
    ["add1(s,1) i1 r2(s,[]) c2 r3(s,[1]) c3", [], 6],
    ["add1(s,1) a1 add2(s,1) c2 r3(s,[1]) c3", [], 6],
    ["add1(s,1) c1 add2(s,1) i2 r3(s,[1,1]) c3", [], 6],
    ["add1(s,1) c1 r2(s,null) c2", ["lost element"], 5],
    ["add1(s,1) i1 r2(s,[1]) c2 r3(s,[]) c3", ["lost element"], 5],
    ["add1(s,1) c1 r2(s,[]) c2 r3(s,[1]) c3", ["stale read"], 5],
    ["add1(s,1) c1 add2(s,2) c2 r3(s,[1]) c3 r4(s,[2]) c4", ["long fork", "lost element", "stale read"], 2],
    ["r1(s,[1]) c1 add2(s,1) c2", ["G1c-realtime"], 5],
    ["r3(s,[2]) add1(s,1) c1 add2(s,2) c2 c3", ["G-single-realtime"], 5],
    ["add1(s,1) add2(s,2) r3(s,[1]) r4(s,[2]) c1 c2 c3 c4", ["long fork"], 2],
    ["add1(s,1) a1 r2(s,[1]) c2", ["aborted read"], 1],
    ["add1(s,1) c1 r2(s,[1,1]) c2", ["duplicate elements"], 0],
    ['add1(s,1) c1 r2(s,[1,"1"]) c2', ["unwritten value"], 0],
  ])("TW1 %s shows %j and satisfies %i levels", (text, names, holding) => {
    const verdict = check(text);
    expect(verdict.anomalies.map((anomaly) => anomaly.names[0])).toEqual(names);
    expect([levelsThat("holds", verdict).length, openLevels(verdict)]).toEqual([holding, []]);
  });

  it("TW1 explains a long fork", () => {
    const { anomalies } = check("add1(s,1) add2(s,2) r3(s,[1]) r4(s,[2]) c1 c2 c3 c4");
    expect(anomalyLines(anomalies[0]!).join("\n")).toMatchInlineSnapshot(`
      "Long fork (G-nonadjacent)
        T3 read 1 but not 2, and T4 read 2 but not 1. They saw the two adds in opposite orders.
          T1 (client c1, committed): add 1
          T3 (client c3, committed): read → [1]
          T2 (client c2, committed): add 2
          T4 (client c4, committed): read → [2]
        T1 before T3 (wr): T3 read 1, which T1 added.
        T3 before T2 (rw): T3 did not read 2, which T2 added.
        T2 before T4 (wr): T4 read 2, which T2 added.
        T4 before T1 (rw): T4 did not read 1, which T1 added.
        This rules out repeatable read, snapshot isolation, serializable and strict serializable."
    `);
  });

  it("TW1 decides nothing without a read", () => {
    expect(openLevels(check("add1(s,1) c1 r2(s,[]) a2"))).toHaveLength(6);
  });

  it("TW1 checks the sets of different keys separately, and counts their lost elements together", () => {
    const calls = ["a", "b"].flatMap((key) => [
      { operation: { f: "add", key, value: { id: key } } },
      { operation: { f: "add", key, value: 7 } },
      { operation: { f: "read", key }, result: [{ id: key }] },
    ]);
    const { anomalies, counts } = checkTransactions(inTurn(calls));
    expect(anomalies).toMatchObject([{ kind: "lost-element", value: 7, count: 2 }]);
    expect(counts.keys).toBe(2);
  });

  it("TW1 does not call a cycle the smallest if another key has a shorter one of its class", () => {
    const calls = [
      { operation: { f: "add", key: "a", value: 1 } },
      { operation: { f: "read", key: "a" }, result: [] },
      { operation: { f: "read", key: "a" }, result: [1] },
      { operation: { f: "read", key: "b" }, result: [1] },
      { operation: { f: "read", key: "b" }, result: [] },
    ];
    const slowAdd = { client: "Ben", operation: { f: "add", key: "b", value: 1 }, from: 0, to: 99 };
    const history = historyOf([
      slowAdd,
      ...calls.map((call, i) => ({ client: "Ann", ...call, from: 2 * i + 1, to: 2 * i + 2 })),
    ]);
    expect(checkTransactions(history).anomalies).toMatchObject([
      { kind: "stale-read", isSmallest: true },
      { kind: "lost-element", isSmallest: false },
    ]);
  });

  it("TW1 counts many lost elements and many stale reads without comparing each with each", () => {
    const adds = Array.from({ length: 5000 }, (_, value) => ({ operation: { f: "add", value } }));
    const reads = adds.map((_, i) => ({ operation: { f: "read" }, result: i === 4999 ? [0] : [] }));
    const { anomalies } = checkTransactions(inTurn([...adds, ...reads]));
    expect(anomalies.map(({ kind, count }) => `${count} ${kind}`)).toEqual([
      "4999 lost-element",
      "4999 stale-read",
    ]);
  });

  it.each([
    [
      { operation: { f: "remove", value: 1 } },
      'is "remove", but a set that is read whole has only "add" and "read"',
    ],
    [{ operation: { f: "add" } }, "adds nothing"],
    [{ operation: { f: "read" }, result: 3 }, "read 3: a read of a set returns a list"],
    [
      { operation: { f: "add", value: JSON.parse("[".repeat(200) + "]".repeat(200)) as [] } },
      "more than 100 levels",
    ],
  ])("TW1 refuses a malformed operation (%#)", (call, message) => {
    const history = inTurn([{ operation: { f: "add", value: 1 } }, call]);
    expect(() => checkTransactions(history)).toThrow(message);
  });

  it("TW2 agrees with the brute force on every level, and finds every anomaly sometimes", () => {
    const seeds = deep(400, 15_000);
    const found = new Set<string>();
    for (let seed = 0; seed < seeds; seed++) {
      const all = randomAttempts({ keys: { s: "add" }, mostSteps: 1, repeats: seed % 4 === 0 }, seed);
      if (!all.some(({ end, steps }) => end === "ok" && steps[0]![0] === "r")) continue;
      const verdict = checkTransactions(wholeSetEventsOf(all));
      expect([...objectionsTo(verdict, all), ...openLevels(verdict)], print(all)).toEqual([]);
      for (const { kind } of verdict.anomalies) found.add(kind);
    }
    const kinds = ["G-nonadjacent", "G1a", "G1c-realtime", "lost-element", "stale-read", "unwritten-value"];
    expect([...found]).toEqual(expect.arrayContaining(kinds));
    covered({ seeds });
  });
});

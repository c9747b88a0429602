import { describe, expect, test } from "vitest";
import { examine, stoppedReport } from "./examine.ts";
import { checked, oneByOne, put, read, type Step, txn } from "./fixtures/recorded.ts";
import { entryOf, jsonOf, statusOf } from "./json.ts";
import type { CheckedReport, ExamineProgress } from "./report.ts";
import { reportLine, reportText } from "./text.ts";

describe("EXAMINE-4: the level", () => {
  const stale = oneByOne(txn(["append", "x", 1]), txn(["r", "x", []]), txn(["r", "x", [1]]));

  test("decides the outcome, and the default is stated", () => {
    expect(checked(stale)).toMatchObject({ outcome: "invalid", property: "strict-serializable" });
    expect(reportText(checked(stale))).toMatch(
      /✗ not strict serializable.*✓ serializable.*the default level/s,
    );
    expect(checked(stale, { level: "serializable" }).outcome).toBe("valid");
  });

  test("turns a multi-register into transactions, and has no silent effect on a register", () => {
    const registers = oneByOne(txn(["write", "x", 1]), txn(["read", "x", null]));
    expect(checked(registers).outcome).toBe("invalid");
    expect(checked(registers, { level: "serializable" })).toMatchObject({
      model: "rw-register",
      outcome: "valid",
    });
    expect(checked(oneByOne(read(null)), { level: "serializable" }).notes.join()).toContain(
      "--level has no effect",
    );
  });
});

describe("EXAMINE-5: a report says whether the weaker test of Jepsen passes", () => {
  test.each<[string, boolean, Step[]]>([
    ["a set with a stale read", true, [put("add", 1), read([]), read([1])]],
    ["a set that loses an element", false, [put("add", 1), read([1]), read([])]],
    ["a counter that goes back", true, [[{ f: "add", value: 1 }, "lost"], read(1), read(0)]],
    ["a counter that counts twice", false, [put("add", 1), read(2)]],
    [
      "a queue that reorders",
      true,
      [put("enqueue", 1), put("enqueue", 2), [{ f: "dequeue" }, 2], [{ f: "dequeue" }, 1]],
    ],
    ["a queue that invents an item", false, [[{ f: "dequeue" }, 2]]],
  ])("%s: %s", (_, isPassed, steps) => {
    const report = checked(oneByOne(...steps));
    expect(report).toMatchObject({ outcome: "invalid", weaker: { isPassed } });
    expect(reportLine(report).includes("passes the weaker test")).toBe(isPassed);
  });

  test("a failure of it decides where the search cannot", () => {
    const steps = (last: number) => oneByOne(put("add", 1), put("add", 1), put("add", 1), read(last));
    expect(checked(steps(3), { limit: 1 }).outcome).toBe("unknown");
    expect(checked(steps(4), { limit: 1 })).toMatchObject({
      outcome: "invalid",
      why: expect.stringContaining("read 4"),
    });
  });

  test("a counter with stale reads differs from one that loses an increment", () => {
    const text = (last: number) =>
      checked(oneByOne(put("add", 1), read(0), [{ f: "add", value: 1 }], read(last))).weaker!.text;
    expect(text(2)).toContain("eventually consistent");
    expect(text(1)).not.toContain("eventually consistent");
  });

  test("a valid queue with items left says that Jepsen counts them as lost", () => {
    const report = checked(oneByOne(put("enqueue", 1), put("enqueue", 2), [{ f: "dequeue" }, 1]));
    expect([report.outcome, report.notes[0]]).toEqual([
      "valid",
      expect.stringContaining("1 acknowledged item: 2"),
    ]);
  });
});

describe("EXAMINE-6: work that is stopped", () => {
  const text = oneByOne(
    read(null, "a"),
    put("write", 1, "b"),
    read(null, "b"),
    read(null, "c"),
    read(null, "d"),
  );

  /** Stops `examine` when it has finished this many keys. */
  function stoppedAfter(keys: number) {
    let partial: CheckedReport | null = null;
    let last: ExamineProgress | null = null;
    const onProgress = (progress: ExamineProgress) => {
      last = progress;
      if (progress.status.includes(`${keys} of 4 keys`)) throw new Error("stop");
    };
    expect(() =>
      examine(text, { file: "h" }, { onProgress, onPartial: (report) => (partial = report) }),
    ).toThrow("stop");
    return stoppedReport("h", partial, last);
  }

  test("is never valid", () => {
    expect(stoppedAfter(1)).toMatchObject({ outcome: "unknown", isPartial: true, keys: { valid: 1 } });
  });

  test("keeps the violation and the keys that are done", () => {
    expect(reportText(stoppedAfter(3))).toMatch(
      /✗ not linearizable.*2 valid, 1 not \("b"\) and 1 not finished/s,
    );
  });
});

describe("EXAMINE-7: the output", () => {
  test("contains no control character from the file", () => {
    const evil = "\u001b[2J\u009b\u202e\n";
    const report = examine(
      oneByOne(put("write", 1, evil), read(evil, evil)).replaceAll('"c1"', JSON.stringify(evil)),
      { file: evil },
    );
    const json = jsonOf({ entries: [entryOf(report)] });
    for (const text of [reportText(report), reportLine(report), json])
      expect(text).not.toMatch(/(?!\n)[\p{Cc}\u202e]/u);
    expect(JSON.parse(json).reports[0].violation).toMatchObject({ key: evil, client: evil, result: evil });
  });

  test("is short for a long history with large values", () => {
    const steps = Array.from({ length: 300 }, (_, i) => put("write", `${i}`.repeat(500)));
    expect(reportText(checked(oneByOne(...steps, read(1)))).length).toBeLessThan(9000);
  });

  test("treats __proto__ as a key like any other", () => {
    expect(checked(oneByOne(read(0, "__proto__"), read(0, "b")))).toMatchObject({
      outcome: "valid",
      keys: { valid: 2 },
    });
  });

  test("has the exit status of the worst entry", () => {
    const [valid, invalid, empty] = [[read(null)], [read(1), read(2)], []].map((steps) =>
      entryOf(checked(oneByOne(...steps))),
    );
    const runs = [[valid!], [valid!, empty!], [empty!, invalid!], []];
    expect(runs.map((entries) => statusOf({ entries }))).toEqual([0, 2, 1, 2]);
    expect(statusOf({ entries: [invalid!], interruption: 130 })).toBe(130);
  });
});

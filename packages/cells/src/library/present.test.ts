import { historyOf } from "@lightcone/checkers";
import { examine } from "@lightcone/checkers/examine";
import { checkTransactions } from "@lightcone/checkers/transactions";
import {
  defineProtocol,
  effects,
  executionOf,
  readExecution,
  simulate,
  summaryFromJson,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { addRun, emptySummary } from "@lightcone/simulation/parts";
import { describe, expect, it } from "vitest";
import { present } from "./present.ts";

const { broadcast, setTimer } = effects<{ type: "Beat" }, "beat">();
const beat = setTimer("beat", { afterMs: 10 });
const beats = defineProtocol<{ heard: number }, { type: "Beat" }, "beat">({
  name: "beats",
  init: () => [{ heard: 0 }, beat],
  onTimer: { beat: (state, { peers }) => [state, ...broadcast(peers, { type: "Beat" }), beat] },
  onMessage: { Beat: ({ heard }) => [{ heard: heard + 1 }] },
});
const run = (timeMs: number, trace = true) =>
  simulate(beats, {
    nodes: 3,
    model: systemModel({ timing: synchronous({ deltaMs: 5 }) }),
    until: { timeMs, events: 1e6 },
    trace,
  });

describe("the picture", () => {
  it("of an execution, or of the result of an impossibility machine, is that execution", () => {
    const execution = executionOf(run(100));
    expect(present(execution)).toEqual({ type: "execution", data: execution });
    expect(present({ kind: "refuted", execution, history: [] })).toEqual(present(execution));
  });

  it("of a run is its execution, which is packed if it is long", () => {
    const short = present(run(100))!;
    const long = present(run(5_000))!;
    expect([short.type, long.type]).toEqual(["execution", "execution"]);
    expect(short.data).not.toHaveProperty("packed");
    expect(long.data).toMatchObject({ packed: 1 });
    const events = [short, long].map(
      ({ data }) => readExecution(JSON.parse(JSON.stringify(data)))!.events.length,
    );
    expect(events[0]).toBeLessThan(2_000);
    expect(events[1]).toBe(run(5_000).metrics.events);
  });

  it("of a run without a trace does not exist", () => {
    expect(() => present(run(100, false))).toThrow("kept no trace");
  });

  it("of a sweep is its summary as text, with published figures if there are any", () => {
    const seen = { seed: 1, counts: {}, failed: {}, reached: {}, measures: { rounds: [2, 3] } };
    const summary = addRun(emptySummary, seen);
    const shown = present(summary)!;
    expect(shown.type).toBe("sweep");
    expect(summaryFromJson((shown.data as { summary: string }).summary)).toEqual(summary);
    const published = [{ of: "rounds", statistic: "mean", value: 2, source: "A paper" }];
    expect(present({ summary, published })).toEqual({
      type: "sweep",
      data: { summary: (shown.data as { summary: string }).summary, published },
    });
  });

  it("of an exploration or a history, with or without a verdict, is the value itself", () => {
    const exploration = { distinct: 1, generated: 1, complete: true, verdict: { kind: "ok" }, checked: "" };
    expect(present(exploration)).toEqual({ type: "exploration", data: exploration });
    const history = [{ kind: "invoke", client: "c1", id: "1", operation: 1, result: null, at: 0 }];
    expect(present(history)).toEqual({ type: "history", data: { history, verdict: null } });
    const verdict = { kind: "ok", linearization: [] };
    expect(present({ history, verdict })).toEqual({ type: "history", data: { history, verdict } });
  });

  it("of columns and rows is a table, if they contain only texts, numbers and buttons", () => {
    const table = { columns: ["Store", "Read"], rows: [["etcd", 50]] };
    expect(present(table)).toEqual({ type: "table", data: table });
    const turning = { ...table, rows: [["etcd", { text: "50", turns: { store: "etcd" } }]] };
    expect(present(turning)).toEqual({ type: "table", data: turning });
    expect(present({ ...table, rows: [["etcd", { ms: 50 }]] })).toBeNull();
    expect(present({ ...table, rows: Array.from({ length: 101 }, () => ["etcd", 50]) })).toBeNull();
  });

  it("of a chart is plain data, also if the chart has a mistake", () => {
    const chart = { chart: "line", x: "Time", y: { label: "Size" }, points: [[0, 1]] };
    expect(present(chart)).toEqual({ type: "chart", data: chart });
    const cycle: unknown[] = [];
    cycle.push(cycle);
    const odd = present({ chart: "pie", x: undefined, points: [NaN, -0, () => 1, 1n, cycle] });
    expect(JSON.stringify(odd!.data)).toBe('{"chart":"pie","points":[null,0,{},{},[[[[{}]]]]]}');
  });

  it("of a chart has 100,000 points, and no data if there is far more", () => {
    const dataOf = (points: unknown[]) => present({ chart: "line", points })!.data;
    expect(dataOf(new Array(100_000).fill([1, 2]))).toHaveProperty("points.length", 100_000);
    expect(dataOf(new Array(4e9))).toEqual({ isTooLarge: true });
  });

  it("of a record that only has a field chart does not exist", () => {
    for (const value of [{ chart: "line" }, { chart: "top ten", x: 1, points: 7 }, { chart: 1, series: [] }])
      expect(present(value)).toBeNull();
  });

  it("of any other value does not exist", () => {
    for (const value of [null, undefined, 7, "text", [], [1], {}, { history: [] }, { summary: {} }, () => 1])
      expect(present(value)).toBeNull();
  });
});

describe("transactions", () => {
  const operation = { f: "txn", value: [["append", "x", 1]] };
  const historyWith = (length: number) =>
    historyOf(
      Array.from({ length }, (_, i) => ({
        client: "Ann",
        operation,
        result: operation.value,
        from: 2 * i,
        to: 2 * i + 1,
      })),
    );
  const history = historyWith(1);
  const verdict = checkTransactions(history);

  it("shows a verdict alone, and with its history if that is short", () => {
    expect(present(verdict)).toEqual({ type: "transactions", data: { verdict, history: [] } });
    expect(present({ history, verdict })).toEqual({ type: "transactions", data: { verdict, history } });
    expect(present({ history: historyWith(151), verdict })).toEqual(present(verdict));
  });

  it("shows a report only if the file was readable", () => {
    const text = "{:process 0, :type :invoke, :f :write, :value 1}";
    expect(present(examine(text, { file: "a" }))?.type).toBe("report");
    expect(present(examine("", { file: "a" }))).toBeNull();
  });
});

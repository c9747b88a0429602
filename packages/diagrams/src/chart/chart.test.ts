import { describe, expect, test } from "vitest";
import type { SvgElement } from "../svg/element.ts";
import { renderSvg } from "../svg/render-svg.ts";
import { axesOf } from "./axes.ts";
import { standaloneChartSvg } from "./chart-file.ts";
import { drawChart } from "./chart-svg.ts";
import { type Chart, readChart } from "./chart.ts";
import { lineNames } from "./line-names.ts";
import { chartSentence, chartTable } from "./words.ts";

const plain = { chart: "line", x: { label: "Time", unit: "s" }, y: { label: "Window", unit: "kB" } };
const log = { label: "Size", scale: "log" };

function chartOf(fields: object): Chart {
  const chart = readChart({ ...plain, ...fields });
  if ("mistake" in chart) throw new Error(chart.mistake);
  return chart;
}

/** Points with the x values 0, 1, 2, and so on. */
const counted = (...ys: unknown[]) => ys.map((y, x) => [x, y]);
const many = (length: number, yOf = (x: number) => x) => Array.from({ length }, (_, x) => [x, yOf(x)]);
const named = (...names: string[]) => names.map((name) => ({ name, points: counted(1, 2) }));

const allOf = (tree: SvgElement, name: string): SvgElement[] => [
  ...(tree.attributes["class"] === name ? [tree] : []),
  ...tree.children.flatMap((child) => (typeof child === "string" ? [] : allOf(child, name))),
];
const drawn = (fields: object, name: string) =>
  allOf(drawChart(chartOf(fields)).svg, name).map(({ attributes }) => attributes);

describe("a mistake", () => {
  test.each<[object, string]>([
    [{ chart: "pie", points: counted(1) }, 'Its kind is "pie": write "line", "points" or "bars".'],
    [{ x: undefined, points: counted(1) }, "The x axis needs a label"],
    [{ y: { unit: "ms" }, points: counted(1) }, "The field y.label is missing"],
    [
      { y: { label: "y", log: true } },
      'The y axis has an unknown field "log": use label, unit, scale and upTo.',
    ],
    [{ y: { label: "y", scale: "ln" } }, 'The scale of y is "ln"'],
    [{ data: [] }, 'The chart has an unknown field "data"'],
    [{}, "The field points is missing"],
    [{ points: [] }, "It has no points"],
    [{ series: [] }, "It has no points"],
    [{ points: [], series: [] }, "both points and series"],
    [{ points: [1, 2] }, "The entry points[0] is 1: write a pair [x, y]."],
    [{ series: [{ points: [{ x: 1, y: 2 }] }] }, "The entry series[0].points[0] is an object"],
    [{ points: [...counted(1), [NaN, 1]] }, "The x of points[1] is NaN"],
    [{ points: counted("7") }, 'The y of points[0] is "7"'],
    [{ points: counted(NaN, null) }, "Every y is NaN"],
    [{ points: counted(1e308) }, "use a larger unit"],
    [{ points: [...counted(1), ["b", 1]] }, 'others are names, such as "b"'],
    [{ x: log, points: [["b", 1]] }, "no logarithm"],
    [{ y: log, points: counted(0, -1) }, "only values above 0"],
    [{ y: { label: "Time", upTo: "9" } }, 'The field y.upTo is "9"'],
    [{ series: named("A", "A") }, 'Two series have the name "A"'],
    [{ series: named(..."ABCDEFG") }, "It has 7 series"],
    [{ points: new Array(100_001) }, "at most 100,000 pairs"],
    [{ isTooLarge: true }, "at most 100,000 pairs"],
    [{ points: many(101).map(([x]) => [`n${x}`, 1]) }, "The x axis has 101 names"],
    [{ chart: "bars", points: many(501) }, "It has 501 bars"],
    [{ chart: "bars", points: [...counted(1), ...counted(2)] }, '"Window" has two bars at 0'],
  ])("number %# gets a sentence", (fields, words) => {
    expect(readChart({ ...plain, ...fields })).toEqual({ mistake: expect.stringContaining(words) as string });
  });
});

describe("an axis", () => {
  const ticksOf = (...ys: number[]) =>
    axesOf(chartOf({ points: counted(...ys) })).y.ticks.map(({ text }) => text);

  test("has round numbers, and starts at 0 if that costs little room", () => {
    expect(ticksOf(4, 45)).toEqual(["0", "10", "20", "30", "40", "50"]);
    expect(ticksOf(0.1, 0.3)).toEqual(["0", "0.05", "0.1", "0.15", "0.2", "0.25", "0.3"]);
    expect(ticksOf(1000, 1002)).toEqual(["1,000", "1,001", "1,002"]);
    expect(ticksOf(-3, 1)).toEqual(["-3", "-2", "-1", "0", "1"]);
  });

  test("stands still below upTo, and grows beyond it", () => {
    const topOf = (value: number) =>
      axesOf(chartOf({ y: { label: "Time", upTo: 50 }, points: counted(1, value) })).y.ticks.at(-1)!.text;
    expect([2, 45, 100].map(topOf)).toEqual(["50", "50", "100"]);
  });

  test("can be logarithmic", () => {
    const { y } = axesOf(chartOf({ y: log, points: counted(1, 1000) }));
    expect(y.ticks.map(({ text }) => text)).toEqual(["1", "10", "100", "1,000"]);
    expect(y.at(10)).toBeCloseTo(1 / 3);
  });

  test("wraps names that fit, and slants the others", () => {
    const axisOf = (...names: string[]) => axesOf(chartOf({ points: names.map((name) => [name, 1]) })).x;
    expect(axisOf("Raft", "Paxos with a leader", "Zab").labels[1]!.lines).toEqual(["Paxos with a", "leader"]);
    expect(axisOf("synchronous", "asynchronous", "c", "d").isSlanted).toBe(true);
  });

  test("places every value inside the plot, even an extreme or a single one", () => {
    const lists = [
      [0],
      [7],
      [-7, -7],
      [5e-324],
      [5e-324, 1e100],
      [-1e100, 1e100],
      [1, 1 + 1e-15],
      [0.1, 0.3, 0.31],
    ];
    for (const chart of ["line", "points", "bars"])
      for (const values of lists)
        for (const axis of values[0]! > 0 ? ["Size", log] : ["Size"]) {
          const points = [...new Set(values)].map((value) => [value, value] as const);
          const read = chartOf({ chart, x: axis, y: axis, points });
          const { x, y } = axesOf(read);
          for (const share of values.flatMap((value) => [x.at(value), y.at(value)]))
            expect(Math.abs(share - 0.5), `${chart} ${values.join()}`).toBeLessThan(0.5001);
          expect(standaloneChartSvg(read)).not.toMatch(/NaN|Infinity|undefined/);
        }
  });
});

describe("the picture", () => {
  test("of a line is sorted by x, and has a gap and a note for a missing value", () => {
    const points = counted(0, 1, NaN, 2, 4).reverse();
    expect(drawn({ points }, "lc-plot-line")[0]!["d"]).toBe("M0 220h0.01L250 165M750 110h0.01L1000 0");
    expect(drawChart(chartOf({ y: log, points })).notes).toEqual([
      "1 point is not drawn: y is NaN, infinite or missing.",
      "1 point is not drawn: a logarithmic axis shows only values above 0.",
    ]);
  });

  test("has bars that start at 0, in both directions", () => {
    expect(drawn({ chart: "bars", points: counted(3, -1) }, "lc-plot-bar")).toMatchObject([
      { x: "5%", width: "40%", y: 0, height: 165 },
      { x: "55%", width: "40%", y: 165, height: 55 },
    ]);
  });

  test.each(["line", "points", "bars"])("distinguishes the series of %s by their symbols", (chart) => {
    const { legend, svg } = drawChart(chartOf({ chart, series: named(..."ABCDEF") }));
    const shapesIn = (tree: SvgElement) =>
      allOf(tree, "lc-plot-symbol").map(({ attributes }) => attributes["d"]);
    expect(legend.flatMap(({ sample }) => shapesIn(sample))).toEqual([...new Set(shapesIn(svg))]);
    expect(legend.map(({ name }) => name).join("")).toBe("ABCDEF");
  });

  test("of 100,000 points is small and keeps a single peak", { tags: "deep" }, () => {
    const points = many(100_000, (x) => (x === 50_001 ? 1000 : (x * 7919) % 500));
    const line = renderSvg(drawChart(chartOf({ points })).svg);
    expect(line.length).toBeLessThan(50_000);
    expect(line).toContain("L500.01 0L");
    const { svg, notes } = drawChart(chartOf({ chart: "points", points }));
    expect(allOf(svg, "lc-plot-symbol").length).toBeLessThanOrEqual(2_400);
    expect(renderSvg(svg)).toContain('<svg x="50%" y="0">');
    expect(notes).toEqual(["Points that are close together are drawn as one."]);
  });

  test("as a file has titles and a legend, and its texts never become markup", () => {
    const file = standaloneChartSvg(chartOf({ series: named("<script>", "B") }));
    for (const text of [">Time (s)<", ">Window (kB)<", ">&lt;script&gt;<"]) expect(file).toContain(text);
    expect(file).not.toContain("<script");
  });
});

describe("the words", () => {
  const series = [
    { name: "Reno", points: counted(4, 1 / 3, 8) },
    { name: "Limit", points: [[0.5, 9]] },
  ];

  test("describe the picture", () => {
    expect(chartSentence(chartOf({ series }))).toBe(
      "Line chart: Window (kB) by Time (s). Reno starts with 4 at 0, falls to a low of 0.333333 at 1, and ends with 8 at 2. Limit is 9 at 0.5.",
    );
  });

  test.each([
    [
      counted(10, 90, 0, 0).reverse(),
      "starts with 10 at 0, rises to a peak of 90 at 1, falls to a low of 0 at 2, and ends with 0 at 3",
    ],
    [counted(1, 2, 3, null), "starts with 1 at 0, and ends with 3 at 2"],
    [counted(7, 7), "is 7 at every point"],
    [[...counted(1, 2), ...counted(3, 4)], "ranges from 1 at 0 to 4 at 1"],
    [Object.entries({ Raft: 2, Paxos: 1 }), "is 2 at Raft and 1 at Paxos"],
  ])("tell a shape from left to right: %j", (points, shape) => {
    expect(chartSentence(chartOf({ points }))).toContain(`Window ${shape}.`);
  });

  test("name each line beside it, unless one has no room or hides behind another", () => {
    const apart = [
      { name: "High", points: counted(9, 9) },
      { name: "Low", points: counted(1, 1) },
    ];
    const names = lineNames(chartOf({ series: apart }), 500, 15);
    const yOf = (name: string) => names.find(({ children }) => children[0] === name).attributes["y"];
    expect(yOf("High")).toBeLessThan(50);
    expect(yOf("Low")).toBeGreaterThan(170);
    expect(lineNames(chartOf({ series: apart }), 20, 15)).toBeNull();
    expect(lineNames(chartOf({ series: named("A", "B") }), 500, 15)).toBeNull();
  });

  test("include a table with a row for each x", () => {
    const { columns, rows, note } = chartTable(chartOf({ series }));
    expect(columns).toEqual(["Time (s)", "Reno (kB)", "Limit (kB)"]);
    expect(rows.map(String)).toEqual([
      "0,4,no value",
      "0.5,no value,9",
      "1,0.333333,no value",
      "2,8,no value",
    ]);
    expect(note).toBeNull();
  });

  test("keep all points that have the same x", () => {
    const { rows } = chartTable(chartOf({ points: [...counted(1), ...counted(2)] }));
    expect(rows.map(String)).toEqual(["0,1", "0,2"]);
  });

  test("say if a table is shortened", () => {
    const { rows, note } = chartTable(chartOf({ points: many(1001) }), 3);
    expect(rows.map(([x]) => x)).toEqual(["0", "500", "1,000"]);
    expect(note).toBe("The table has 3 of 1,001 rows, at even distances.");
  });
});

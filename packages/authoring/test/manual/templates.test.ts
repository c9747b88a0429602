import { type Chart, readChart } from "@lightcone/diagrams";
import { type NotebookDocument, readNotebook, writeNotebook } from "@lightcone/mdx/notebook";
import { createInputCell } from "@lightcone/cells";
import type { CellSource, Output } from "@lightcone/cells/runtime";
import { readExecution, summaryFromJson } from "@lightcone/simulation";
import { describe, expect, test } from "vitest";
import { examplesIn, read } from "./examples.ts";
import { loadFile, outputsOf, problemsOf } from "./run-cells.ts";

// The templates are content, like lessons. This package reads them as data and does not import the components.
const { templates } = await loadFile<{ templates: readonly { id: string; notebook: NotebookDocument }[] }>(
  "packages/components/src/pages/own-notebook/templates/index.ts",
);

const cellsOf = ({ blocks }: NotebookDocument): CellSource[] =>
  blocks.flatMap((block) =>
    block.kind === "text" ? [] : block.kind === "code" ? [block] : [createInputCell(block.input)],
  );

/** Runs a cell of a template. Each edit replaces a text, as a reader who follows "Try it" would. */
async function run(template: string, cell: string, edits: Readonly<Record<string, string>> = {}) {
  let cells = cellsOf(templates.find(({ id }) => id === template)!.notebook);
  for (const [old, edited] of Object.entries(edits)) {
    expect(cells.filter(({ source }) => source.includes(old))).toHaveLength(1);
    cells = cells.map(({ id, source }) => ({ id, source: source.replace(old, edited) }));
  }
  return outputsOf(cells, cell);
}

const dataOf = <Data>(type: string, outputs: readonly Output[]) =>
  outputs.flatMap((each) =>
    each.kind === "shown" && each.shown.type === type ? [each.shown.data as Data] : [],
  );
const runsIn = (outputs: readonly Output[]) =>
  dataOf("execution", outputs).map((data) => readExecution(data)!);
const violated = (outputs: readonly Output[]) =>
  runsIn(outputs).map(({ violations }) => violations.map(({ property }) => property));
const verdicts = (type: string, outputs: readonly Output[]) =>
  dataOf<{ verdict: { kind: string } }>(type, outputs).map(({ verdict }) => verdict.kind);
const rowsIn = (outputs: readonly Output[]) => dataOf<{ rows: string[][] }>("table", outputs)[0]!.rows;
const sweepIn = (outputs: readonly Output[]) =>
  summaryFromJson(dataOf<{ summary: string }>("sweep", outputs)[0]!.summary);
const valuesIn = (outputs: readonly Output[]) =>
  (readChart(dataOf("chart", outputs)[0]) as Chart).series.map(({ points }) => points.map(([, y]) => y!));

test("there are eleven templates with different ids", () => {
  expect(new Set(templates.map(({ id }) => id)).size).toBe(11);
});

test.each(templates)(
  "$id has correct types, plain text, and a task at its end",
  { tags: "deep" },
  ({ notebook }) => {
    expect(problemsOf(cellsOf(notebook))).toEqual([]);
    const texts = notebook.blocks.flatMap((block) => (block.kind === "text" ? [block.source] : []));
    expect(texts.join()).not.toMatch(/[{}<]/);
    expect(notebook.blocks.at(-1)).toMatchObject({ source: expect.stringMatching(/^\*\*Try it/) as string });
  },
);

test.each(templates)("$id stays the same in a file", ({ notebook }) => {
  expect(readNotebook(writeNotebook(notebook), "template.mdx")).toEqual({ ok: true, value: notebook });
});

describe("a template does what its text says:", () => {
  test("the announcement is safe only if A waits for all", async () => {
    expect(violated(await run("protocol", "run"))).toEqual([[]]);
    const hasty = { "missing: peers.length": "missing: 1", "seed: 1": "seed: 2" };
    expect(violated(await run("protocol", "run", hasty))).toEqual([
      ["A stops waiting only when all nodes have the value"],
    ]);
  });

  test("Ann is turned away after a lost answer, unless the office recognizes her", async () => {
    expect(violated(await run("services", "lost-answer"))).toEqual([
      ["Ann is not turned away from her own seat"],
    ]);
    const repaired = await run("services", "lost-answer", {
      "owner !== null": "owner !== null && owner !== name",
    });
    expect(violated(repaired)).toEqual([[]]);
    expect(runsIn(repaired)[0]!.states).toContainEqual(
      expect.objectContaining({ told: "Booked", timeouts: 1 }),
    );
  });

  test("only the lost receipt charges the customer twice", async () => {
    expect(violated(await run("faults", "losses"))).toEqual([[], ["the customer is charged at most once"]]);
    expect(violated(await run("faults", "losses", { "state.charges + 1": "1" }))).toEqual([[], []]);
  });

  test("two clients lose an update, unless A refuses old writes", async () => {
    expect(verdicts("exploration", await run("explore", "orders"))).toEqual(["ok", "illegal"]);
    const refuses = {
      "Write: (state, { value }) =>": `Write: (state, { value }, { from }) =>
        value !== state.value + 1 ? [state, send(from, { type: "Value", value: state.value })] :`,
      "nodes: 2": "nodes: 4",
    };
    expect(verdicts("exploration", await run("explore", "orders", refuses))).toEqual(["ok", "ok"]);
  });

  test("the history is sequential, and linearizable only if the reads overlap", async () => {
    expect(verdicts("history", await run("history", "verdict"))).toEqual(["illegal"]);
    expect(verdicts("history", await run("history", "verdict", { "from: 50": "from: 30" }))).toEqual(["ok"]);
    expect(rowsIn(await run("history", "weaker-models"))).toContainEqual(["sequential", "holds"]);
    const byBen = await run("history", "weaker-models", { '"Cleo"': '"Ben"' });
    expect(rowsIn(byBen)).toContainEqual(["sequential", "fails"]);
  });

  test(
    "each doubling of the cluster adds a few rounds of gossip, and two peers save time",
    { tags: "deep" },
    async () => {
      const [medians] = valuesIn(await run("sweep", "by-size"));
      const added = medians!.slice(1).map((time, before) => time - medians![before]!);
      expect(added.map((ms) => ms > 0 && ms < 40)).toEqual([true, true, true]);
      const twoPeers = { 'choose("peer", peers)': 'choose("peer", peers), choose("peer", peers)' };
      const [one, two] = [await run("sweep", "many-seeds"), await run("sweep", "many-seeds", twoPeers)].map(
        sweepIn,
      );
      expect(one!.failed["all nodes know the rumor"]!.hits).toBe(0);
      expect(two!.measures["time in ms"]!.sum).toBeLessThan(one!.measures["time in ms"]!.sum);
    },
  );

  test("Raft has two leaders for a while and stays safe, and PreVote keeps a leader", async () => {
    const leaders = async (edits = {}) =>
      rowsIn(await run("raft-partition", "roles", edits)).map((row) =>
        row.filter((cell) => /^leader/.test(cell)),
      );
    expect(violated(await run("raft-partition", "cut-off"))).toEqual([[]]);
    expect((await leaders()).slice(-2)).toEqual([
      ["leader in term 1", "leader in term 2"],
      ["leader in term 2"],
    ]);
    const follower = { '=== "leader"': '=== "follower"' };
    expect((await leaders(follower)).at(-1)).not.toEqual(["leader in term 1"]);
    const withPreVote = await leaders({ ...follower, "raft()": "raft({ preVote: true })" });
    expect(withPreVote.at(-1)).toEqual(["leader in term 1"]);
  });

  test("the detector suspects a slow node, unless its timeout is longer than a round trip", async () => {
    expect(violated(await run("inputs", "detector"))[0]).toHaveLength(1);
    const patient = await run("inputs", "detector", { "= 60": "= 110", "= false": "= true" });
    expect(violated(patient)).toEqual([[]]);
    expect(JSON.stringify(runsIn(patient)[0]!.states)).toContain('"suspected":["B"]');
  });

  test("the long failure shrinks to two nodes and a few events", async () => {
    const long = await run("shrink", "long-run");
    const small = await run("shrink", "small-run");
    expect([long, small].flatMap(violated)).toEqual([["at most one node leads"], ["at most one node leads"]]);
    expect(runsIn(small)[0]!.nodes).toHaveLength(2);
    expect(runsIn(small)[0]!.events.length * 5).toBeLessThan(runsIn(long)[0]!.events.length);
  });

  test("FloodSet always agrees only in the synchronous model", { tags: "deep" }, async () => {
    const [shares] = valuesIn(await run("system-models", "disagreements"));
    expect(shares!.map((share) => share > 0)).toEqual([false, true, true, true]);
    const [failure] = runsIn(await run("system-models", "first-failure"));
    expect(failure!.missingAssumptions).toContain("no link loses a message");
  });

  test("the register without majorities returns an old value, and ABD does not", async () => {
    expect(verdicts("history", await run("register", "clients"))).toEqual(["illegal"]);
    expect(verdicts("history", await run("register", "clients", { 'at: "C"': 'at: "B"' }))).toEqual(["ok"]);
    expect(verdicts("history", await run("register", "majorities"))).toEqual(["ok"]);
  });
});

// `examples.test.ts` checks the values in the guide. Readers also copy its examples into cells.
test(
  "each example of “Write a protocol” is a cell with correct types and an output",
  { tags: "deep" },
  async () => {
    const sections = read("docs/testing-services.md").split(/^## /m);
    const examples = examplesIn(sections.find((section) => section.startsWith("Write a protocol\n"))!);
    const cells = examples.map(({ code }, place) => ({ id: `example-${place}`, source: code }));
    expect(problemsOf(cells)).toEqual([]);
    const kinds: string[] = [];
    for (const { id } of cells)
      kinds.push(
        ...(await outputsOf(cells, id)).map((each) => (each.kind === "shown" ? each.shown.type : each.kind)),
      );
    expect(kinds.join(" ")).toBe("value value execution value execution execution value sweep chart");
  },
);

import { existsSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { neverMs, settingsOf, caller } from "../../../test/processes/programs.ts";
import { BoundedList } from "../bounded-list.ts";
import { Client } from "../clients/client.ts";
import { History } from "../clients/history.ts";
import { Context } from "../context.ts";
import { randomOf } from "../random.ts";
import { update } from "../workloads/workload.ts";
import { Cluster } from "./cluster.ts";
import { faults } from "./faults.ts";
import { neighborsOf } from "./topology.ts";
import { readMessage, toJson } from "./wire.ts";

async function started(behavior: string, changes = {}) {
  const cluster = new Cluster(new Context(settingsOf(["behaviors.mjs", behavior], changes), caller));
  onTestFinished(() => cluster.stop());
  await cluster.start();
  const ask = async (node: number, timeoutMs = neverMs) =>
    (await cluster.request("c1", cluster.nodes[node]!, { type: "echo" }, timeoutMs))?.body;
  const strike = (name: keyof typeof faults) => faults[name](cluster, randomOf(1, name), 1)!;
  return { cluster, ask, strike };
}

test("a killed node loses its memory and keeps its own folder until the test ends", async () => {
  const { cluster, ask, strike } = await started("counts");
  const file = (await ask(0))!["file"] as string;
  await strike("kill").heal();
  expect(await ask(0)).toMatchObject({ inMemory: 1, onDisk: 2 });
  expect(await ask(1)).toMatchObject({ inMemory: 1, onDisk: 1 });
  await cluster.stop();
  expect([existsSync(file), cluster.context.problem]).toEqual([false, null]);
});

test("a paused node handles its messages only when it resumes", { tags: "posix" }, async () => {
  const { cluster, ask, strike } = await started("counts");
  const { heal } = strike("pause");
  const paused = cluster.nodes.findIndex(({ state }) => state === "paused");
  expect(await ask(paused, 50)).toBeUndefined();
  heal();
  expect(await ask(paused)).toMatchObject({ inMemory: 2 });
});

test("the history says which requests a kill or a pause has hit", async () => {
  const { cluster, strike } = await started("silent", { nodes: ["n0"], timeoutMs: 1 });
  const perform = () =>
    new Client(cluster, new History(), cluster.nodes[0]!).perform(update("echo", {}, null));
  const error = ["node-down", expect.any(String)];
  expect(await perform()).toMatchObject({ error: "net-timeout" });
  const underWay = perform();
  strike("pause");
  expect([await underWay, await perform()]).toMatchObject([
    { type: "info", error },
    { type: "info", error },
  ]);
  strike("kill");
  expect(await perform()).toMatchObject({ type: "fail", error });
});

test.each([
  ["partition", 0],
  ["loss", 0.75],
  ["duplicate", 1.25],
] as const)(
  "under %s, %d of the messages between nodes get through, even with a client as their src",
  async (name, share) => {
    const {
      cluster: { network },
      strike,
    } = await started("silent");
    const passing = () => network.trace.items().filter(({ fate }) => fate !== "lost").length;
    const shareFrom = (sender: string) => {
      const before = passing();
      for (let i = 0; i < 1000; i++) network.send(sender, { src: "c1", dest: "n1", body: {} });
      return (passing() - before) / 1000;
    };
    const { heal } = strike(name);
    expect(shareFrom("n0")).toBeCloseTo(share, 1);
    expect([shareFrom("c1"), shareFrom("lin-kv")]).toEqual([1, 1]);
    heal();
    expect(shareFrom("n0")).toBe(1);
  },
);

test.each([
  ["grid", "bd ace b ae bd"],
  ["line", "b ac bd ce d"],
  ["tree2", "bc ade a b b"],
  ["tree4", "bcde a a a a"],
  ["total", "bcde acde abde abce abcd"],
] as const)("the neighbors of a to e in the topology %s are %s", (topology, expected) => {
  const neighbors = Object.values(neighborsOf({ nodes: [..."abcde"], topology }));
  expect(neighbors.map((each) => each.join("")).join(" ")).toBe(expected);
});

test("numbers keep their digits, and very deep values are refused", () => {
  const line = (value: string) => `{"src":"a","dest":"b","body":{"value":${value}}}`;
  const exact = line("[9007199254740993,1.0,0.5]");
  expect(toJson(readMessage(exact))).toBe(exact);
  expect(readMessage(line("[".repeat(1e4) + "]".repeat(1e4)))).toMatch(/nested/);
});

test("a flooded log keeps its beginning and its end", () => {
  const log = new BoundedList<number>(6);
  for (let i = 1; i <= 1000; i++) log.push(i);
  expect([log.items(), log.isComplete]).toEqual([[1, 2, 997, 998, 999, 1000], false]);
});

import { crash, defineProtocol, effects, executionOf, partition, simulate } from "@lightcone/simulation";
import { describe, expect, test } from "vitest";
import { model } from "../../test/scenes.ts";
import { floorOf, focusedOn, momentAt, restaged, sizeOf, stagingOf, storyOf } from "../scene.ts";
import { textsIn } from "./floor/marks.ts";
import { clusterOf, withSameCast } from "./staging.ts";

const { send } = effects();
const servers = ["shop", "catalog", "stock", "bank"];

/** Ann orders at the shop, which calls one other server. A server shows its calls once it has had one. */
function shopRun({ calls = "bank", nodes = servers, faults = [], ...picture } = {}) {
  const shop = defineProtocol({
    name: "shop",
    init: ({ self }) => (self === "Ann" ? [0, send("shop", { type: "Order" })] : [0]),
    onMessage: { Order: (n) => [n + 1, send(calls, { type: "Call" })], Call: (n) => [n + 1] },
    view: (n) => (n === 0 ? {} : { calls: n }),
  });
  const run = simulate(shop, { nodes: [...nodes, "Ann"], model, faults });
  return stagingOf(executionOf(run.drawn({ clients: ["Ann"], ...picture })));
}

const namesOf = ({ execution }, nodes) => nodes.map((node) => execution.nodes[node]);
const drawn = (staging) => namesOf(staging, staging.servers);
const faint = (staging) => namesOf(staging, staging.idle);

function textsOf(staging) {
  const floor = floorOf(staging, sizeOf([staging], 858));
  const moment = momentAt(staging, storyOf(staging).steps.at(-1), { since: null, subject: null });
  return [floor.back(moment), floor.front(moment).marks].flatMap(textsIn).map(({ text }) => text);
}

const onceCalled = (part) => (n) => (n === 0 ? {} : { part });

describe("an idle server with nothing to show", () => {
  test.each([
    ["cards", onceCalled(1)],
    ["logs", onceCalled({ entries: ["order"] })],
    ["tree", onceCalled({ tree: [{ id: 0, parent: null }] })],
    ["space-time", onceCalled(1)],
  ])("is missing from %s, without a note", (as, view) => {
    const staging = shopRun({ as, view });
    const texts = textsOf(staging).join(" ");
    expect(staging.view).toBe(as);
    expect(texts).toMatch(/shop/);
    expect(texts).toMatch(/bank/);
    expect(texts).not.toMatch(/catalog|stock|Not drawn/);
  });

  test("is missing from the first caption, and still belongs to the cluster", () => {
    const staging = shopRun();
    expect(storyOf(staging).steps[0].words()).toBe("The run begins with shop and bank.");
    expect(namesOf(staging, clusterOf(staging))).toEqual(servers);
  });

  test("is drawn if a failure names it", () => {
    const whole = shopRun();
    const failure = { event: whole.execution.events.length - 1, headline: "Nobody has asked the stock." };
    expect(drawn(focusedOn(failure, whole))).toEqual(["shop", "stock", "bank"]);
  });

  test("is drawn if the reader can strike it", () => {
    expect(drawn(shopRun({ goal: { text: "Stop the order." } }))).toEqual(servers);
    expect(drawn(shopRun({ moves: { Crash: { crash: "stock" } } }))).toEqual(servers);
  });

  test("is missing from a game in which the reader can only strike messages", () => {
    const withFaults = (faults) => drawn(shopRun({ goal: { text: "Stop the order.", faults } }));
    expect(withFaults({ lose: true })).toEqual(["shop", "bank"]);
    expect(withFaults({ lose: true, crash: ["stock"] })).toEqual(servers);
  });

  test("joins a changed run that calls it, and the servers of the original stay", () => {
    const changed = restaged(shopRun(), shopRun({ calls: "catalog" }).execution);
    expect(drawn(changed)).toEqual(["shop", "catalog", "bank"]);
    expect(faint(changed)).toEqual(["bank"]);
    expect(namesOf(changed, changed.offstage)).toEqual(["stock"]);
  });

  test("is faint if a run beside it has that server", () => {
    const both = withSameCast([shopRun(), shopRun({ calls: "catalog" })]);
    expect(both.map(drawn)).toEqual(Array(2).fill(["shop", "catalog", "bank"]));
    expect(both.map(faint)).toEqual([["catalog"], ["bank"]]);
    for (const staging of both) expect(textsOf(staging)).not.toContain("stock");
  });

  test("is drawn if only one node acts, because the silence of the others is the point", () => {
    const alone = defineProtocol({ name: "alone", init: () => [null], onMessage: {} });
    const run = simulate(alone, { nodes: 3, model, faults: [crash("A", { atMs: 5 })] });
    expect(faint(stagingOf(executionOf(run)))).toEqual(["B", "C"]);
  });
});

test("an idle server that shows a state is faint", () => {
  const staging = shopRun({ view: (n, { self }) => (self === "stock" ? { lamps: 3 } : {}) });
  expect(drawn(staging)).toEqual(["shop", "stock", "bank"]);
  expect(faint(staging)).toEqual(["stock"]);
});

test.each([
  ["crashes", { faults: [crash("stock", { atMs: 5 })] }],
  ["is cut off", { faults: [partition({ groups: [["stock"], ["shop"]] }, { atMs: 5 })] }],
  [
    "shows what another node changes",
    { view: (_, { self, states }) => (self === "stock" && states.bank > 0 ? { lamps: 0 } : {}) },
  ],
])("a silent server takes part if it %s", (_, picture) => {
  const staging = shopRun(picture);
  expect(drawn(staging)).toEqual(["shop", "stock", "bank"]);
  expect(faint(staging)).toEqual([]);
});

test("a large cluster leaves out all idle servers, and counts them", () => {
  const nodes = [...servers, "s5", "s6", "s7", "s8"];
  for (const as of ["cards", "space-time"])
    expect(textsOf(shopRun({ nodes, as, view: (calls) => ({ calls }) }))).toContain(
      "Not drawn: 6 idle nodes",
    );
});

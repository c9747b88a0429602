/** Within a lesson, an actor keeps its place, color and shape. */
import { defineProtocol, effects, executionOf, scripted, simulate } from "@lightcone/simulation";
import { describe, expect, test } from "vitest";
import { eager, model } from "../../../test/scenes.ts";
import { floorOf, momentAt, restaged, sizeOf, stagingOf, storyOf } from "../../scene.ts";
import { stagedFor } from "../staging.ts";
import { seatClients } from "./clients.ts";
import { seatingIn } from "./floor.ts";
import { middleOf, overlaps, textsIn } from "./marks.ts";

const { send } = effects();
const servers = ["shop", "catalog", "stock", "depot", "bank"];

/** The people order at the shop, which calls one other server. */
function shopRun({ calls = "bank", people = ["Ann"], view = () => ({ role: "ready" }), as } = {}) {
  const shop = defineProtocol({
    name: "shop",
    init: ({ self }) => (people.includes(self) ? [0, send("shop", { type: "Order", who: self })] : [0]),
    onMessage: {
      Order: (n, { who }) => [n + 1, send(calls, { type: "Call", who })],
      Call: (n, { who }) => [n + 1, send("shop", { type: "Done", who })],
      Done: (n, { who }) => [n + 1, send(who, { type: "Receipt" })],
      Receipt: (n) => [n + 1],
    },
    label: ({ type }) => (type === "Receipt" ? "order-17: receipt 1" : type),
    view: (n, { self }) => (people.includes(self) ? {} : view(n)),
  });
  const run = simulate(shop, { nodes: [...servers, ...people], model });
  return stagingOf(executionOf(run.drawn({ clients: people, ...(as && { as }) })));
}

/** Each client reads at its server, in this order. */
function registerRun(asks, { nodes = 2, ...picture } = {}) {
  const lines = Object.entries(asks).map(([client, at], place) => ({
    client,
    at,
    operation: { f: "read" },
    atMs: 1 + place,
  }));
  const workload = lines.length > 0 ? { workload: scripted(lines) } : {};
  return stagingOf(executionOf(simulate(eager, { nodes, model, ...workload }).drawn(picture)));
}

/** The middle of each actor, by name. */
function placesOf(staging, width, runs = 1) {
  const size = sizeOf(Array(runs).fill(staging), width);
  const { room, sides, seating } = seatingIn(staging, size);
  return Object.fromEntries([
    ...[...seating.seats].map(([node, box]) => [staging.execution.nodes[node], middleOf(box)]),
    ...seatClients(sides, room, seating).map(({ client, at }) => [client.name, at]),
  ]);
}

/** The actors from left to right, or from top to bottom. Those that are level share an entry. */
function orderOf(places, axis) {
  const levelOf = (name) => Number(places[name][axis].toFixed(2));
  const names = Object.keys(places).sort();
  const levels = [...new Set(names.map(levelOf))].sort((a, b) => a - b);
  return levels.map((level) => names.filter((name) => levelOf(name) === level).join(" "));
}

const all = (mark) => (typeof mark === "string" ? [] : [mark, ...mark.children.flatMap(all)]);
const classesOf = ({ attributes }) => String(attributes.class).split(" ");
const marksWith = (name, drawing) => all(drawing).filter((mark) => classesOf(mark).includes(name));

/** Both layers of the drawing at each step. */
function picturesOf(staging, width, runs = 1) {
  const floor = floorOf(staging, sizeOf(Array(runs).fill(staging), width));
  return storyOf(staging).steps.map((step) => {
    const moment = momentAt(staging, step, { since: null, subject: step.subject });
    return { back: floor.back(moment), ...floor.front(moment) };
  });
}

// The text column, the home page, and the result beside the editor in windows of 1280 and 1200 pixels.
const desktop = [858, 704, 578, 498];
const phone = [326, 396];

describe.each([
  ...desktop.map((width) => ({ width, along: "x", across: "y" })),
  ...phone.map((width) => ({ width, along: "y", across: "x" })),
])("in a frame of $width pixels", ({ width, along, across }) => {
  test.each([1, 2, 3])("Ann is a person beside A, and Bob beside B, with %i runs in the frame", (runs) => {
    const staging = registerRun({ Bob: "B", Ann: "A" });
    expect(orderOf(placesOf(staging, width, runs), along)).toEqual(["Ann", "A", "B", "Bob"]);
    const { back } = picturesOf(staging, width, runs).at(-1);
    // A person has a head and a body.
    expect(marksWith("lc-sc-person", back)).toHaveLength(4);
    expect(textsIn(back).map(({ text }) => text)).toEqual(expect.arrayContaining(["Ann", "Bob"]));
  });

  test("servers that show a state have the same seats, whichever of them are idle", () => {
    const [first, ...others] = servers.slice(1).map((calls) => placesOf(shopRun({ calls }), width));
    expect(Object.keys(first)).toEqual([...servers, "Ann"]);
    for (const other of others) expect(other).toEqual(first);
  });

  test("larger cards, and the fields that a failed check names, keep the arrangement", () => {
    const view = (n) => ({ role: "waits for an answer", calls: n, orders: [n, n], "money taken": `$${n}` });
    const large = shopRun({ view });
    for (const staging of [shopRun(), large, stagedFor("The money taken is wrong.", large)]) {
      const places = placesOf(staging, width);
      expect(orderOf(places, along)).toEqual(["Ann", "shop", "bank catalog", "depot stock"]);
      // The servers go clockwise.
      const sign = along === "x" ? -1 : 1;
      const sideOf = (name) => Math.sign(sign * (places[name][across] - places.shop[across]));
      expect(servers.map(sideOf).slice(1)).toEqual([1, 1, -1, -1]);
    }
  });

  test("a second client moves no server, and Ann only makes room on a phone", () => {
    const { Ann: alone, ...before } = placesOf(shopRun(), width);
    const { Ann, Mallory, ...after } = placesOf(shopRun({ people: ["Ann", "Mallory"] }), width);
    expect(after).toEqual(before);
    expect(Mallory[along]).toBe(Ann[along]);
    expect(Ann[along]).toBe(alone[along]);
    expect(Math.abs(Ann[across] - alone[across])).toBeLessThanOrEqual(along === "x" ? 4 : 21);
  });

  test("the places of clients do not depend on who acts first, or on the reader's moves", () => {
    const usual = placesOf(registerRun({ Ann: "A", Cem: "A", Bob: "B" }), width);
    expect(placesOf(registerRun({ Bob: "B", Cem: "A", Ann: "A" }), width)).toEqual(usual);
    const read = (client, at) => ({ client, at, operation: { f: "read" } });
    const game = registerRun(
      {},
      { moves: { c: read("Cem", "A"), b: read("Bob", "B"), a: read("Ann", "A") } },
    );
    for (const staging of [game, restaged(game, registerRun({ Bob: "B" }).execution)])
      for (const axis of [along, across])
        expect(orderOf(placesOf(staging, width), axis)).toEqual(orderOf(usual, axis));
  });

  test("each client has room for two lines of speech", () => {
    const { back } = picturesOf(shopRun({ calls: "stock", people: ["Ann", "Mallory"] }), width).at(-1);
    const speech = marksWith("lc-sc-bubble", back).map((bubble) =>
      textsIn(bubble)
        .map(({ text }) => text)
        .join(" "),
    );
    expect(speech).toEqual(["order-17: receipt 1", "order-17: receipt 1"]);
  });

  test("no label covers a name or a bubble", () => {
    const pictures = picturesOf(shopRun({ people: ["Ann", "Mallory"] }), width);
    const boxOf = ({ children: [{ attributes }] }) => attributes;
    let count = 0;
    for (const { back, marks } of pictures) {
      const words = [...textsIn(back), ...marksWith("lc-sc-bubble", back).map(boxOf)];
      const labels = marksWith("lc-sc-message", marks).filter(({ children }) => children[0].tag === "rect");
      count += labels.length;
      for (const label of labels) expect(words.filter((box) => overlaps(box, boxOf(label)))).toEqual([]);
    }
    expect(count).toBeGreaterThan(0);
  });
});

test("an idle server is faint and keeps its color", () => {
  const colorsOfIdle = (calls) =>
    marksWith("lc-sc-idle", picturesOf(shopRun({ calls }), 858)[0].back).map((card) => classesOf(card)[0]);
  expect(colorsOfIdle("bank")).toEqual(["lc-node-1", "lc-node-2", "lc-node-3"]);
  expect(colorsOfIdle("catalog")).toEqual(["lc-node-2", "lc-node-3", "lc-node-4"]);
});

test("a server keeps its color and its order when others are not drawn", () => {
  const staging = shopRun({ calls: "depot", view: () => ({}) });
  const cards = all(picturesOf(staging, 858)[0].back).filter(({ children }) =>
    children.some((child) => typeof child !== "string" && classesOf(child).includes("lc-sc-card")),
  );
  expect(cards.map((card) => classesOf(card)[0])).toEqual(["lc-node-0", "lc-node-3"]);
  expect(orderOf(placesOf(staging, 858), "x")).toEqual(["Ann", "shop", "depot"]);
});

test("no server is faint in a game that waits for the reader's move", () => {
  const moves = { "Crash C": { crash: "C" } };
  expect(registerRun({ Ann: "A" }, { nodes: 3 }).idle).toEqual([1, 2]);
  expect(registerRun({ Ann: "A" }, { nodes: 3, moves }).idle).toEqual([]);
});

test("clients are gray, wherever they are among the nodes", () => {
  const people = ["Mallory", "Ann"];
  const [{ marks }] = picturesOf(shopRun({ people }), 858);
  expect(new Set(marksWith("lc-sc-message", marks).map((mark) => classesOf(mark)[1]))).toEqual(
    new Set(["lc-sc-client"]),
  );
  const [timeline] = picturesOf(shopRun({ people, as: "space-time" }), 858);
  expect(classesOf(timeline.marks).filter((name) => name.endsWith("-is-client"))).toEqual([
    "lc-node-5-is-client",
    "lc-node-6-is-client",
  ]);
});

test("the menus of a reduced drawing are where its nodes are", () => {
  const staging = registerRun({ Ann: "A", Bob: "B" });
  const size = { ...sizeOf([staging], 578), magnification: 0.8 };
  const moment = momentAt(staging, storyOf(staging).steps[0], { since: null, subject: null });
  const floor = floorOf(staging, size);
  const drawing = floor.back(moment);
  const [{ attributes: card }] = marksWith("lc-sc-card", drawing);
  const [{ box }] = floor.front(moment).targets;
  expect(drawing.attributes.transform).toBe("scale(0.8)");
  for (const key of ["x", "y", "width", "height"]) expect(box[key]).toBeCloseTo(0.8 * card[key], 0);
});

test.each(phone)(
  "on a phone of %i pixels, two runs with clients stand side by side, and fit on one screen",
  (width) => {
    const staging = registerRun({ Ann: "A", Bob: "B" });
    const { columns, height } = sizeOf([staging, staging], width);
    expect(columns).toBe(2);
    expect(height).toBeLessThanOrEqual(480);
    const crowded = registerRun({ Ann: "A", Cem: "A", Bob: "B" });
    expect(sizeOf([crowded, crowded], width).columns).toBe(1);
  },
);

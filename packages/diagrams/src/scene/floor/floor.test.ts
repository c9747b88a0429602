import { deep } from "@lightcone/config/covered";
import {
  closedLoop,
  defineProtocol,
  effects,
  executionOf,
  isolate,
  crash,
  simulate,
} from "@lightcone/simulation";
import { describe, expect, test } from "vitest";
import { model } from "../../../test/scenes.ts";
import { floorOf, momentAt, sizeOf, stagingOf, storyOf } from "../../scene.ts";
import { contains, overlaps, textsIn } from "./marks.ts";

const { broadcast, reply } = effects();
const long = "an uncommonly long text that fits nowhere";
const views = {
  cards: (n) => ({
    role: n % 2 ? "leader" : long,
    term: n,
    [long]: long,
    count: n,
    list: [n, long],
    queue: { queue: [n, long, 3] },
  }),
  logs: (n) => ({
    role: long,
    term: n,
    log: {
      entries: Array.from({ length: 9 * n }, (_, i) => ({ text: i % 2 ? long : i + n, term: n })),
      committed: n,
    },
  }),
  clock: (n) => ({
    role: "holder",
    lease: { interval: [n, n + 3], at: n + 1 },
    [long]: { interval: [0, 40] },
  }),
  ring: (n, { cluster }) => ({
    role: "owner",
    ring: { ring: cluster.map((owner, i) => ({ at: i / 300, owner })), keys: [{ at: n / 9, text: long }] },
  }),
  tree: (n) => ({
    tree: {
      tree: Array.from({ length: 6 * n + 1 }, (_, id) => ({ id, parent: id ? id >> 1 : null, text: long })),
      head: n,
    },
  }),
};

function runOf(view, nodes) {
  const protocol = defineProtocol({
    name: "counting",
    init: () => [0],
    onRequest: (n, { id }, { peers }) => [
      n + 1,
      reply(id, long),
      ...broadcast(peers, { type: "AnUncommonlyLongMessageType" }),
    ],
    onMessage: { AnUncommonlyLongMessageType: (n) => [n + 1] },
    onTimer: {},
    view,
  });
  const names = Array.isArray(nodes)
    ? nodes
    : Array.from({ length: nodes }, (_, i) => `${String.fromCodePoint(65 + (i % 26))}${i < 26 ? "" : 2}`);
  const faults = names.length > 1 ? [isolate(names[1], { atMs: 45 }), crash(names[0], { atMs: 70 })] : [];
  const workload = closedLoop({
    clients: 3,
    operations: 2,
    think: { afterMs: 20 },
    mix: [{ operation: { f: "write", value: long } }],
  });
  return executionOf(simulate(protocol, { nodes: names, model, workload, faults, until: { timeMs: 90 } }));
}

const longNames = ["the first server", "the second server", "the third server"];
const clusters = deep([3, 13], [1, 2, 3, 4, 5, 7, 13, 40, longNames]).map((nodes) => [nodes]);

describe.each(Object.keys(views))("as %s", (name) =>
  test.each(clusters)("with the nodes %s, no text overlaps another or leaves the frame", (nodes) => {
    const staging = stagingOf(runOf(views[name], nodes));
    expect(staging.view).toBe(name);
    const { steps } = storyOf(staging);
    const problems = new Set();
    let count = 0;
    for (const width of [326, 570, 858]) {
      const size = sizeOf([staging], width);
      const floor = floorOf(staging, size);
      const frame = {
        x: 0,
        y: 0,
        width: width / size.magnification,
        height: size.height / size.magnification,
      };
      for (const step of steps.filter((_, place) => place % Math.ceil(steps.length / 6) === 0)) {
        const moment = momentAt(staging, step, { since: 0, subject: step.subject });
        const texts = [floor.back(moment), floor.front(moment).marks].flatMap(textsIn);
        count += texts.length;
        texts.forEach((box, place) => {
          if (!contains(frame, box)) problems.add(`${width}: ${box.text} is outside`);
          for (const other of texts.slice(0, place))
            if (overlaps(box, other)) problems.add(`${width}: ${box.text} covers ${other.text}`);
        });
      }
    }
    expect([...problems].slice(0, 3)).toEqual([]);
    expect(count).toBeGreaterThan(10);
  }),
);

/** The texts at the last step. */
function textsOf(execution, width) {
  const staging = stagingOf(execution);
  const moment = momentAt(staging, storyOf(staging).steps.at(-1), { since: null, subject: null });
  return textsIn(floorOf(staging, sizeOf([staging], width)).back(moment)).map(({ text }) => text);
}

test("links that cross have their menus in different places", () => {
  const staging = stagingOf(runOf(views.cards, 4));
  const pairs = [
    { a: 0, b: 2 },
    { a: 1, b: 3 },
  ];
  const moment = momentAt(staging, storyOf(staging).steps[0], { since: null, subject: null });
  const { targets } = floorOf({ ...staging, pairs }, sizeOf([staging], 326)).front(moment);
  const [one, other] = pairs.map(
    ({ a, b }) => targets.find(({ thing }) => thing.a === a && thing.b === b).box,
  );
  expect(Math.hypot(one.x - other.x, one.y - other.y)).toBeGreaterThan(20);
});

test("five cards keep their fields on a phone, and long texts wrap", () => {
  const view = () => ({ role: "thinks that it leads", "the last seat": "booked by Ann" });
  const texts = textsOf(runOf(view, 5), 326);
  expect(texts.filter((text) => text === "booked by Ann")).toHaveLength(5);
  expect(texts.join(" ")).toContain("thinks that it leads the last seat");
});

test.each([
  ["cards", 200, 200, "Not drawn: 136 more nodes"],
  ["logs", 13, 13, "Not drawn: 1 more node"],
  ["cards", 9, 3, "Not drawn: 6 idle nodes"],
  ["space-time", 9, 3, "Not drawn: 6 idle nodes"],
  ["cards", 7, 3, undefined],
  ["logs", 7, 3, undefined],
  ["space-time", 7, 3, undefined],
  ["cards", 5, 5, undefined],
])("a scene says what it leaves out: %s, %i nodes, %i of them busy", (as, nodes, busy, note) => {
  const protocol = defineProtocol({
    name: "greeting",
    init: ({ self, cluster }) => [
      0,
      ...broadcast(self === cluster[0] ? cluster.slice(1, busy) : [], { type: "Hi" }),
    ],
    onMessage: { Hi: () => [1] },
    onTimer: {},
    view: (n) => ({ log: { entries: [n] } }),
  });
  const execution = executionOf(simulate(protocol, { nodes, model }));
  const texts = textsOf({ ...execution, appearance: { ...execution.appearance, as } }, 858);
  expect(texts.find((text) => text.startsWith("Not drawn"))).toBe(note);
});

test("a protocol without a view shows the fields that change, and a list named log as a log", () => {
  const withState = (stateOf) => {
    const execution = runOf(undefined, 3);
    return stagingOf({
      ...execution,
      states: execution.states.map((n) => (typeof n === "number" ? stateOf(n) : n)),
    });
  };
  expect(withState((n) => ({ a: 1, b: 2, c: 3, count: n })).fields).toEqual(["count", "a", "b"]);
  expect(withState((n) => ({ n, log: Array(n).fill("x") })).view).toBe("logs");
});

test.each([
  [1280 - 420, 720 - 160],
  [360 - 34, 844 - 280],
])("a drawing of %i pixels leaves room for the caption and the bar", (width, room) => {
  const stagings = Object.values(views).flatMap((view) =>
    [2, 7].map((nodes) => stagingOf(runOf(view, nodes))),
  );
  expect(Math.max(...stagings.map((staging) => sizeOf([staging], width).height))).toBeLessThanOrEqual(room);
});

import { contains, floorOf, momentAt, sizeOf } from "@lightcone/diagrams/scene";
import { defineProtocol, effects, simulate, steady } from "@lightcone/simulation";
import { menuAt, offersAt } from "../src/rules.ts";
import { expect, test } from "vitest";
import { serializeEdits } from "../src/name-move.ts";
import { createGame } from "../src/game.ts";

const { broadcast } = effects();
const voting = defineProtocol({
  name: "voting",
  init: ({ self, cluster }) => [0, ...broadcast(self === "A" ? cluster : [], { type: "Vote" })],
  onMessage: { Vote: (votes) => [votes + 1] },
});
const views = {
  cards: (votes) => ({ votes }),
  logs: (votes) => ({ log: { entries: [{ text: votes }] } }),
  clock: (votes) => ({ lease: { interval: [votes, 9] } }),
  ring: (_, { cluster }) => ({ ring: { ring: cluster.map((owner, at) => ({ at: at / 16, owner })) } }),
  tree: () => ({ tree: { tree: [{ id: 0, parent: null }] } }),
};
const cases = Object.keys(views).flatMap((view) => [1, 2, 5, 14].map((nodes) => [view, nodes]));

test.each(cases)("the opponent has only moves that a reader can touch: %s with %i nodes", (view, nodes) => {
  const run = simulate(voting, { nodes, model: steady({ latencyMs: 10, loss: 0 }) });
  const { start } = createGame(run.drawn({ view: views[view], goal: "Win." }));
  const { staging } = start;
  const [now] = start.story.steps;
  expect(staging.view).toBe(view);
  const offered = offersAt(start, 0).map(({ name }) => name);
  expect(offered).toContain("Lose “Vote” from A to A");
  if (nodes === 5) expect(offered).toContain("Cut the link between A and D");
  for (const width of [326, 820]) {
    const size = sizeOf([staging], width);
    const { targets } = floorOf(staging, size).front(momentAt(staging, now, { since: null, subject: null }));
    const touchable = menuAt(start, now, ...targets.map(({ thing }) => thing)).map(({ name }) => name);
    expect(offered.filter((name) => !touchable.includes(name))).toEqual([]);
    const own = targets.find(({ thing }) => thing.envelope === 0);
    expect(contains({ x: 0, y: 0, ...size }, own.box)).toBe(true);
  }
});

test.each([
  ["clients have no room", 14, 1, [..."BCDEFGHIJKLMN"]],
  ["a hundred equal messages are on their way", 2, 100, []],
])("a reader can make each of the opponent's moves although %s", (_, nodes, copies, clients) => {
  const init = ({ self, cluster }) => [
    0,
    ...broadcast(self === "B" ? Array(copies).fill(cluster).flat() : [], { type: "Vote" }),
  ];
  const run = simulate({ ...voting, init }, { nodes, model: steady({ latencyMs: 10, loss: 0 }) });
  const { start } = createGame(run.drawn({ clients, goal: "Win." }));
  const { staging, story } = start;
  const step = story.steps.findLastIndex(({ micros }) => micros < 10_000);
  const moment = momentAt(staging, story.steps[step], { since: null, subject: null });
  for (const width of [326, 820]) {
    const { targets } = floorOf(staging, sizeOf([staging], width)).front(moment);
    const drawn = targets.filter(({ thing }) => thing.kind === "message");
    expect(drawn.length).toBeLessThan(moment.flights.length);
    const touchable = targets.flatMap(({ thing }) => {
      const menu = menuAt(start, moment.now, thing);
      return menu.map(({ name }) => serializeEdits(menu.find((item) => item.name === name)));
    });
    expect(new Set(touchable)).toEqual(new Set(offersAt(start, step).map(serializeEdits)));
  }
});

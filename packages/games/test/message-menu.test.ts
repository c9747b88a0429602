import { covered, deep } from "@lightcone/config/covered";
import { game } from "@lightcone/diagrams/test/scenes";
import {
  asynchronous,
  crashRecovery,
  defineProtocol,
  effects,
  links,
  simulate,
  steady,
  systemModel,
  uniform,
} from "@lightcone/simulation";
import { messageMenu, offersAt, waitingIn } from "../src/rules.ts";
import { expect, test } from "vitest";
import { findMove } from "../src/find-move.ts";
import { createGame } from "../src/game.ts";
import { play } from "./play.ts";
import { checkTaps, tapsAt } from "./taps.ts";
import * as fc from "fast-check";

const { send, broadcast } = effects();

/** A asks the others three times, each time after an answer of B. */
const asking = defineProtocol({
  name: "asking",
  init: ({ self, peers }) => [0, ...broadcast(self === "A" ? peers : [], { type: "Ask" })],
  onMessage: {
    Ask: (count) => [count + 1, send("A", { type: "Answer" })],
    Answer: (count, _, { from, peers }) =>
      from === "B" ? [count + 1, ...broadcast(count < 2 ? peers : [], { type: "Ask" })] : [count],
  },
  view: (count) => ({ count }),
});
const goal = { text: "Try.", moves: 3, atEnd: () => false };
const run = simulate(asking, { nodes: 2, model: steady({ latencyMs: 10, loss: 0 }) });

const menuAt = ({ position, story }, step, envelope) => messageMenu(position, story.steps.at(step), envelope);
const reasonsIn = (menu) => menu.map(({ reason }) => reason);

test("a message that is still to come, or past, is struck as in a solution", () => {
  const start = play(run.drawn({ goal }));
  const { offer } = findMove(start.position, "Lose Answer @nth 2");
  for (const step of [0, -1]) expect(menuAt(start, step, 3)[0]).toMatchObject({ ...offer, label: "Lose it" });
});

test("a message that is on its way at the chosen step is struck there", () => {
  const start = play(run.drawn({ goal, narrate: ({ received }) => received && "It arrives." }));
  expect(menuAt(start, 3, 3).map(({ now }) => now.micros)).toEqual([30_000, 30_000]);
});

test("a game says why a message before the last move is out of reach", () => {
  const played = play(run.drawn({ goal }), "Lose Answer @nth 2");
  const reason = "This message was sent before your last move. Undo that move first.";
  for (const step of [0, -1]) expect(reasonsIn(menuAt(played, step, 0))).toEqual([reason, reason]);
});

test("a lost message has no menu", () => {
  expect(menuAt(play(run.drawn({ goal }), "Lose Ask"), 0, 0)).toEqual([]);
});

test("a story keeps the reader's moves if it can, and otherwise gives up the later ones", () => {
  const ownGame = createGame(run);
  const played = play(run, "Delay Answer @nth 1", "Delay Answer @nth 3");
  const namesAfterLoss = (envelope) =>
    ownGame
      .move(played.position, menuAt(played, -1, envelope)[0])
      .turns.map(({ name }) => name.split(" ")[0]);
  expect([5, 2, 0].map(namesAfterLoss)).toEqual([["Delay", "Delay", "Lose"], ["Delay", "Lose"], ["Lose"]]);
});

test("no tap replaces the move that has caused its message", () => {
  const scene = game.drawn({ goal: undefined });
  const played = play(scene, "write");
  const [request] = played.position.execution.envelopes;
  expect(request.sentAt).toBeGreaterThan(played.position.turns[0].now.micros);
  for (const { now } of menuAt(played, -1, 0)) expect(now.micros).toBeGreaterThanOrEqual(request.sentAt);
});

const scenes = fc.record({
  seed: fc.nat(),
  nodes: fc.integer({ min: 2, max: 4 }),
  loss: fc.constantFrom(undefined, 0, 0.2),
  rules: fc.constantFrom(
    {},
    { goal },
    { goal: { ...goal, faults: { lose: ["Answer"], delay: true, between: ["A", "B"] } } },
    { goal, moves: { pause: { pause: "B", forMs: 40 }, cut: { cut: ["A", "B"] }, heal: { repair: "all" } } },
  ),
  narrate: fc.constantFrom(undefined, ({ received }) =>
    received?.type === "Answer" ? "An answer." : undefined,
  ),
  choices: fc.array(fc.nat(), { maxLength: 3 }),
});

test("after any moves, the messages offer the opponent's moves, whichever step the reader has chosen", async () => {
  const numRuns = deep(10, 300);
  let compared = 0;
  await fc.assert(
    fc.property(scenes, ({ seed, nodes, loss, rules, narrate, choices }) => {
      const model = systemModel({
        timing: asynchronous(),
        links: links({ latency: uniform({ betweenMs: [1, 30] }), ...(loss !== undefined && { loss }) }),
        failures: crashRecovery({ f: 1 }),
      });
      const ownGame = createGame(simulate(asking, { nodes, model, seed }).drawn({ ...rules, narrate }));
      let position = ownGame.start;
      checkTaps(position);
      for (const choice of choices) {
        const step = choice % position.story.steps.length;
        const offers = [
          ...offersAt(position, step),
          ...tapsAt(position, step),
          waitingIn(position) ?? [],
        ].flat();
        if (offers.length === 0) continue;
        const next = ownGame.move(position, offers[choice % offers.length]);
        if (typeof next === "string") continue;
        position = next;
        compared += checkTaps(position);
      }
    }),
    { numRuns },
  );
  expect(compared).toBeGreaterThan(0);
  covered({ seeds: numRuns });
});

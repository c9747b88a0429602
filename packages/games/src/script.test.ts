import { defineProtocol, effects, simulate, steady } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { play } from "../test/play.ts";
import { describeMoves, writeScript } from "./client.ts";
import { createGame } from "./game.ts";
import { serializeEdits } from "./name-move.ts";
import { enumeratePlays } from "./plays.ts";
import { followScript } from "./script.ts";

const { send } = effects();
const ask = (node) => send(node, { type: "Ask" });
const asking = defineProtocol({
  name: "asking",
  init: ({ self }) => [{ heard: 0 }, ...(self === "A" ? [ask("B"), ask("B"), ask("C")] : [])],
  onMessage: {
    Ask: ({ heard }) => [{ heard: heard + 1 }, send("A", { type: "Vote" })],
    Vote: ({ heard }) => [{ heard: heard + 1 }],
  },
});
const model = { ...steady({ latencyMs: 10, loss: 0 }), failures: { kind: "crashStop", f: 1 } };
const goal = { text: "Leave A one vote.", moves: 2, atEnd: ({ states }) => states.A?.heard === 1 };
const scene = simulate(asking, { nodes: 3, model }).drawn({ goal });
const game = createGame(scene);
const { staging } = game.start;
const faultsAfter = (run, ...script) => play(run, ...script).position.turns.map(({ edits }) => edits[0].edit);

test("a move finds the step of its message, however many captions there are", () => {
  for (const run of [
    scene,
    scene.drawn({ narrate: () => "Something happens." }),
    scene.drawn({ narrate: () => "" }),
  ])
    expect(faultsAfter(run, "Lose Ask from A to B @nth 2", "Lose Vote from C to A")).toMatchObject([
      { from: "A", to: "B", nth: 2 },
      { from: "C", to: "A", nth: 1 },
    ]);
});

test.each([
  [["Crash B @sent Vote from C to A"], "Crash B, just after “Vote” from C to A is sent"],
  [["Crash B @received Ask @nth 3"], "Crash B, just after “Ask” (number 3) arrives"],
  [["Crash B @5ms"], "Crash B, at 5 ms"],
  [["Next", "Next", "Back", "Crash B"], "Next, then Crash B"],
  [["Next", "Next", "Crash B"], "Next ×2, then Crash B"],
])("%j crashes B when it has been asked", (script, words) => {
  expect(faultsAfter(scene, ...script)[0].on.atMs).toBeCloseTo(10, 1);
  expect(describeMoves([{ set: { size: 1 } }, ...script], staging)).toEqual([words]);
});

test("the opponent's moves have their lengths, and no microseconds", () => {
  const stall = {
    name: "Stall A",
    now: { micros: 19_998 },
    edits: [{ edit: { kind: "pause", forMs: 200.001 } }],
  };
  expect(describeMoves(["Cut @0ms", "Order @0.001ms", "Stall A @19.998ms"], staging, [stall])).toEqual([
    "Cut, at the start",
    "Order, right after that",
    "Stall A for 200 ms, at 20 ms",
  ]);
});

test("two faults at one moment are saved as two names", async () => {
  const script = ["Lose “Ask” from A to B", "Lose “Ask” from A to C"];
  expect(await writeScript(play(scene, ...script).position, async (turns) => game.after(turns))).toEqual(
    script,
  );
});

test("the script of each searched play repeats it, and counts no presses", () => {
  const plays = [];
  for (const found of enumeratePlays(game, "everything", 2))
    if (found.position && plays.push(found) === 120) break;
  expect(plays).toHaveLength(120);
  for (const { script, position } of plays) {
    expect(script).toHaveLength(position.turns.length);
    expect(followScript(game, script).position.turns.map(serializeEdits)).toEqual(
      position.turns.map(serializeEdits),
    );
  }
});

test.each([
  ["Crash B @sent Veto", "no such message. It has Ask from A to B;"],
  ["Crash B @900ms", "ends before 900 ms"],
  ["Crash B @nth 2", "names no message"],
  ["Lose Ask @nth 4", "only 3 such messages"],
  ["Lose Ask @received Vote", "No menu offers that"],
  ["Crash B @sent Ask @1ms", "no such message"],
  ["Lose Ask @nth 0", "Step 1 offers"],
])("%j is refused with a reason", (move, reason) => {
  expect(followScript(game, [move]).problem).toContain(reason);
});

test("a button keeps a name that looks like a move with a moment", () => {
  const run = scene.drawn({ moves: { "Stop B @900ms": { crash: "B" } } });
  expect(faultsAfter(run, "Stop B @900ms")).toMatchObject([{ kind: "crash", node: "B" }]);
});

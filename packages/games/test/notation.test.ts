// The names in this file are those that 1.2.0 wrote and accepted. If a test fails, correct the code and not the name.
import { gameMessages, playerMessages, sceneMessages } from "@lightcone/base";
import { translatedName } from "@lightcone/diagrams/game";
import { model } from "@lightcone/diagrams/test/scenes";
import { defineProtocol, effects, scripted, simulate } from "@lightcone/simulation";
import { offersAt, outcomeOf } from "../src/rules.ts";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { describeMoves, writeScript } from "../src/client.ts";
import { answerReplay } from "../src/replay.ts";
import { followScript } from "../src/script.ts";
import { createGame } from "../src/game.ts";
import { play } from "./play.ts";

const { broadcast, reply, send, setTimer } = effects();
const tick = setTimer("tick", { afterMs: 400 });
const copying = defineProtocol({
  name: "copying",
  init: ({ self }) => [0, ...(self === "A" ? [tick] : [])],
  onRequest: (n, { id }, { peers }) => [n + 1, reply(id, null), ...broadcast(peers, { type: "Copy" })],
  onMessage: { Copy: (n) => [n + 1] },
  onTimer: { tick: (n) => [n, tick] },
  view: (n) => ({ role: "replica", term: n }),
});

const solution = [
  "Write",
  "Lose Copy",
  "Delay “Copy” from A to C",
  "Poke",
  "Delay nothing from Bob to B",
  "Lose an answer @nth 2",
  "Keep running",
  "Write",
  'Delay "write x"',
  "Crash B @sent Copy from A to B @nth 2",
  "Restart B @received an answer from A to Ann @nth 2",
  "Cut the link",
  "Repair the link between A and B",
  "Cut the link between B and C",
  "Repair the link",
  "Cut C off",
  "Reconnect C",
  "Write",
  "Back",
  "Back",
  "Next",
  "Crash C",
];

const newGame = () =>
  simulate(copying, { nodes: 3, model, until: { timeMs: 100 } }).drawn({
    moves: {
      Write: { client: "Ann", at: "A", operation: { f: "write", key: "x" } },
      Poke: { client: "Bob", at: "B", operation: null },
    },
    goal: { text: "Crash C.", horizonMs: 100, when: ({ down }) => down.includes("C"), solution },
  });

/** Each turn with its time in microseconds. */
const timeline = ({ turns }) => turns.map(({ name, now }) => `${now.micros} ${name}`);

const released = [
  "0 Write",
  "2 Lose “Copy” from A to B",
  "2 Delay “Copy” from A to C",
  "711000 Poke",
  "711002 Delay “nothing” from Bob to B",
  "1311002 Lose an answer from B to Bob",
  "1412000 Keep running",
  "1700000 Write",
  "1700001 Delay “write x” from Ann to A",
  "2300001 Crash B",
  "2310001 Restart B",
  "2411000 Cut the link between A and B",
  "2511000 Repair the link between A and B",
  "2611000 Cut the link between B and C",
  "2711000 Repair the link between B and C",
  "2811000 Cut C off",
  "2911000 Reconnect C",
  "3011000 Write",
  "3031001 Crash C",
];

/** What "Save as the solution" and the opponent write for that play. */
const written = [
  "Write",
  "Lose “Copy” from A to B",
  "Delay “Copy” from A to C",
  "Poke",
  "Delay “nothing” from Bob to B",
  "Lose an answer from B to Bob",
  "Keep running",
  "Write",
  "Delay “write x” from Ann to A @nth 2",
  "Crash B @received “write x” from Ann to A @nth 2",
  "Restart B @received “Copy” from A to C @nth 2",
  "Cut the link between A and B",
  "Repair the link between A and B",
  "Cut the link between B and C",
  "Repair the link between B and C",
  "Cut C off",
  "Reconnect C",
  "Write",
  "Crash C @received “Copy” from A to B @nth 3",
];

/** A reader's attack, as their saved work has it. */
const saved = [
  {
    name: "Poke",
    now: { micros: 0, event: 2 },
    edits: [
      {
        at: 2,
        edit: { kind: "request", line: { client: "Bob", atMs: 0.001, at: "B", operation: null } },
        words: "Bob sends null to B at 1 µs",
      },
    ],
    until: 100000,
  },
  {
    name: "Lose an answer from B to Bob",
    now: { micros: 10002, event: 5 },
    edits: [
      {
        at: 5,
        edit: { kind: "drop", from: "B", to: "Bob", nth: 1 },
        words: 'Reply(id: "Bob-1", outcome: "ok", result: null) from B to Bob is lost',
      },
    ],
    until: 110002,
  },
  { name: "Keep running", now: { micros: 111000, event: 7 }, edits: [], until: 500000 },
  {
    name: "Crash C",
    now: { micros: 500000, event: 8 },
    edits: [
      {
        at: 8,
        edit: { kind: "crash", node: "C", on: { atMs: 500.001 }, disk: "any" },
        words: "C crashes at 500 ms",
      },
    ],
    until: 600000,
  },
];

const meter = { spend() {} };
const catalogs = [sceneMessages, gameMessages, playerMessages].map(({ english }) => english);
const originals = structuredClone(catalogs);

/** Such as "crashNode({node})", whatever the label is today. */
function asCall(message, key) {
  const placeholders = new Set(JSON.stringify(message).match(/\{\w+\}/g));
  return `${key}(${[...placeholders].sort().join(", ")})`;
}

/** Changes the catalog itself, because the sandbox and the opponent never get a translation. */
function rewordCatalog(reword) {
  beforeEach(() => {
    for (const catalog of catalogs) for (const key in catalog) catalog[key] = reword(catalog[key], key);
  });
  afterEach(() => catalogs.forEach((catalog, index) => Object.assign(catalog, originals[index])));
}

describe.each([
  ["as it is", (message) => message],
  ["reworded", asCall],
  ["replaced by one text", () => "Something"],
])("the names of moves are frozen, with every label in the catalog %s", (_, reword) => {
  rewordCatalog(reword);

  test("a solution with every kind of move wins, and is written as before", async () => {
    const game = createGame(newGame());
    const { position, problem } = followScript(game, solution);
    expect(problem).toBeNull();
    expect(outcomeOf(position)).toBe("won");
    expect(timeline(position)).toEqual(released);
    expect(await writeScript(position, async (turns) => game.after(turns))).toEqual(written);
  });

  test("a saved play is repeated", () => {
    const replay = answerReplay([newGame()], { kind: "replay", run: 0, turns: saved }, meter);
    expect(replay).toMatchObject({ isWon: true, skipped: [], script: saved.map(({ name }) => name) });
  });

  test("a scene without a goal names its requests", () => {
    const workload = scripted([{ client: "Ann", atMs: 5, at: "A", operation: null }]);
    const run = simulate(copying, { nodes: 2, model, workload, until: { timeMs: 100 } });
    const { position } = play(run, "Ask B: nothing @0ms", "Lose nothing from Guest to B");
    expect(position.turns.map(({ name }) => name)).toEqual([
      "Ask B: nothing",
      "Lose “nothing” from Guest to B",
    ]);
  });

  test("equal messages for which the picture has no room are numbered", () => {
    const copies = Array(82).fill(send("B", { type: "Copy" }));
    const flooding = defineProtocol({
      name: "flooding",
      init: ({ self }) => [0, ...(self === "A" ? copies : [])],
      onMessage: { Copy: (n) => [n] },
    });
    const run = simulate(flooding, { nodes: 2, model }).drawn({ goal: { text: "Lose one." } });
    const { position } = play(run, "Lose Copy from A to B (number 2)");
    expect(position.turns[0].edits[0].edit).toMatchObject({ kind: "drop", nth: 82 });
  });

  test("only events that are alike share a step", () => {
    const differing = defineProtocol({
      name: "differing",
      init: ({ self, peers }) => [0, ...(self === "A" ? broadcast(peers, { type: "Copy" }) : [])],
      onMessage: { Copy: (n, _message, { self }) => [n + (self === "D" ? 2 : 1)] },
      view: (term) => ({ term }),
    });
    const { story } = play(simulate(differing, { nodes: 4, model }));
    expect(story.steps.flatMap(({ subject }) => subject ?? [])).toHaveLength(2);
  });

  test("an impossible move lists names that a solution can use", () => {
    const game = createGame(newGame());
    const [, listed] = /^“Stop A” is impossible\. Step 1 offers (.*)\.$/.exec(
      followScript(game, ["Stop A"]).problem,
    );
    expect(listed).toContain("Write; Poke; Crash A; Cut A off;");
    for (const name of listed.split("; ")) expect(followScript(game, [name]).problem).toBeNull();
  });
});

describe("a reader sees the current labels", () => {
  rewordCatalog(asCall);

  test("in menus", () => {
    const labels = offersAt(play(newGame(), "Write").position, 1).map(({ label }) => label);
    expect(labels).toEqual(expect.arrayContaining(["Write", "crashNode(A)", "cutLink()", "loseIt()"]));
  });

  test("in a list of moves, even if the run lacks their messages", () => {
    const { staging } = play(newGame());
    expect(describeMoves(solution, staging)).toEqual([
      "Write",
      "loseMessage(quoted(Copy))",
      "delayMessage(messageBetween(A, quoted(Copy), C))",
      "Poke",
      "delayMessage(messageBetween(Bob, quoted(resultNothing()), B))",
      "numbered(loseMessage(anAnswer()), 2)",
      "keepRunning()",
      "Write",
      "delayMessage(quoted(write x))",
      "afterSent(numbered(messageBetween(A, quoted(Copy), B), 2), crashNode(B))",
      "afterArrival(numbered(messageBetween(A, anAnswer(), Ann), 2), restartNode(B))",
      "cutLink()",
      "repairLinkBetween(A and B)",
      "cutLinkBetween(B and C)",
      "repairLink()",
      "isolateNode(C)",
      "reconnectNode(C)",
      "Write",
      "afterBack(crashNode(C), )",
    ]);
    expect(translatedName(staging, "Ask B: nothing")).toBe("askNode(B, resultNothing())");
    expect(translatedName(staging, "Lose “go from A to C” from A to B (number 2)")).toBe(
      "numbered(loseMessage(messageBetween(A, quoted(go from A to C), B)), 2)",
    );
  });

  test("but an author's moves keep their names", () => {
    const { staging } = play(newGame().drawn({ moves: { "Crash A": { crash: "A" } } }));
    const turns = [{ name: "Lose power", now: { micros: 0 }, edits: [] }];
    expect(describeMoves(["Crash A", "Crash the leader", "Lose power"], staging, turns)).toEqual([
      "Crash A",
      "Crash the leader",
      "Lose power",
    ]);
  });
});

import { game, model } from "@lightcone/diagrams/test/scenes";
import { effects, partiallySynchronous, simulate, steady } from "@lightcone/simulation";
import { pausesAt } from "./rules.ts";
import { expect, test } from "vitest";
import { play } from "../test/play.ts";
import { attack, createGame, followScript, surveyGame } from "./index.ts";

const { reply, send } = effects();
const { goal } = game.protocol.picture;
const duty = {
  text: "A write is answered.",
  play: ["write"],
  atEnd: ({ history }) => history.at(-1).kind === "ok",
};
const repair = { text: "Repair it.", proof: "why" };
const edited = (handlers, rules = {}) =>
  simulate({ ...game.protocol, ...handlers }, { nodes: 2, model }).drawn({
    goal: { ...goal, faults: {}, ...rules },
  });

test("the opponent finds an attack, which wins when a reader repeats it", () => {
  const { kind, script } = attack(edited({}));
  expect([kind, script]).toEqual(["won", ["cut", "write", "read"]]);
  expect(play(game, ...script).story.isWon).toBe(true);
});

test("it shortens the author's solution", () => {
  const forgetful = edited(
    { onMessage: { Copy: (value) => [value] } },
    { solution: ["cut", "write", "read"] },
  );
  expect(attack(forgetful).script).toEqual(["write", "read"]);
});

test("it uses menus and earlier steps if buttons are not enough", () => {
  const atEnd = ({ states, down }) => down.includes("A") && states.A === null && states.B === null;
  const late = (end) => atEnd(end) && end.past.findIndex(({ node }) => node === "Ann") === 2;
  const { script } = attack(edited({}, { faults: { crash: ["A"] }, atEnd: late }));
  expect(script).toEqual(["write", expect.stringMatching(/^Crash A @sent .* from Ann to A$/)]);
});

test("it says how far it has come", () => {
  const safe = edited({}, { moves: 2, duty, repair });
  expect(attack(safe)).toMatchObject({
    kind: "survived",
    isFinished: true,
    tried: { buttons: { plays: 11, moves: 2 } },
  });
  expect(attack(safe, { effort: 300 })).toMatchObject({
    isFinished: false,
    tried: { everything: { moves: 1 } },
  });
});

test("code that survives by doing nothing has not won", () =>
  expect(attack(edited({ onRequest: (value) => [value] }, { moves: 2, duty, repair }))).toMatchObject({
    kind: "idle",
    duty: duty.text,
    script: ["write"],
  }));

test("a play that throws, or that the goal cannot judge, is no survival", () => {
  expect(attack(edited({ onRequest: (value, { id }) => [value, reply(id, value.length)] }))).toMatchObject({
    kind: "threw",
    thrown: expect.stringContaining("TypeError"),
  });
  expect(attack(edited({}, { when: ({ call }) => call?.result.length })).kind).toBe("unjudged");
});

test("a move that pushes an earlier delay beyond the model's bound is refused, and the code is not blamed", () => {
  const echo = {
    name: "echo",
    init: ({ self }) => (self === "A" ? [0, send("B", { type: "Ping" })] : [0]),
    onMessage: { Ping: (state) => [state, send("A", { type: "Pong" })], Pong: (state) => [state] },
    onTimer: {},
  };
  const timing = partiallySynchronous({ gstMs: 100, deltaMs: 50 });
  const run = simulate(echo, { nodes: 2, model: steady({ latencyMs: 20, timing }) }).drawn({
    moves: { slow: { delay: "Pong", forMs: 100 } },
    goal: { text: "Win.", moves: 2, faults: { delay: true }, when: () => false },
  });
  expect(surveyGame(run).refused).toMatchObject([{ refusal: expect.stringContaining("at the latest") }]);
  expect(attack(run).kind).toBe("survived");
});

test("a button that pauses a node belongs to the menu of that node alone", () => {
  const { start } = createGame(
    game.drawn({ moves: { freeze: { pause: "B", forMs: 50 }, kill: { crash: "B" } } }),
  );
  const namesAt = (node) =>
    pausesAt(start, start.story.steps[0], { kind: "node", node }).map(({ name }) => name);
  expect([namesAt(0), namesAt(1)]).toEqual([[], ["freeze"]]);
});

test("a script with an unknown move is told the possible ones", () =>
  expect(followScript(createGame(edited({})), ["wirte"]).problem).toBe(
    "“wirte” is impossible. Step 1 offers write; read; cut.",
  ));

test("each ending of a survey comes back with its play, and the simulator refuses no offered move", () => {
  const run = game.drawn({ goal: { ...goal, moves: 2 } });
  const { endings, refused, isFinished } = surveyGame(run);
  expect([refused, isFinished]).toEqual([[], true]);
  expect(endings.length).toBeGreaterThan(20);
  for (const { script, caption } of endings) expect(play(run, ...script).captions.at(-1)).toBe(caption);
});

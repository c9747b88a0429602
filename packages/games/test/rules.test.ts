import { faultCode, onNode } from "@lightcone/diagrams/executions";
import { momentAt, momentWords } from "@lightcone/diagrams/scene";
import { eager, game, model } from "@lightcone/diagrams/test/scenes";
import {
  crash,
  crashStop,
  effects,
  partiallySynchronous,
  scripted,
  simulate,
  steady,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { buttonsAt, editsOf, keepsModel, menuAt, outcomeOf, resumed } from "../src/rules.ts";
import { describe, expect, test } from "vitest";
import { play } from "./play.ts";

const A = { kind: "node", node: 0 };
const B = { kind: "node", node: 1 };
const link = { kind: "link", a: 0, b: 1 };
const workload = scripted([{ client: "Ann", atMs: 5, at: "A", operation: { f: "write", value: 7 } }]);
const written = simulate(eager, { nodes: 2, model, workload });

const menu = ({ position, story }, thing, step = -1) => menuAt(position, story.steps.at(step), thing);
const labels = (offers) => offers.map(({ label }) => label);
const reasons = ({ position, story }, step = -1) =>
  buttonsAt(position, story.steps.at(step)).map(({ reason }) => reason);
const ending = (run, ...script) => play(run, ...script).captions.at(-1);

describe("moves", () => {
  test("each use of a button takes its next operation, and an impossible one has a reason", () => {
    const { position, end } = play(game, "write", "cut");
    const [write, , cut] = buttonsAt(position, end);
    expect(write.edits[0].edit.line.operation).toEqual({ f: "write", value: 2 });
    expect(cut).toMatchObject({ edits: [], reason: "That link is already cut." });
  });

  test("the last move is possible, and one more is not", () => {
    expect(reasons(play(game, "read", "read"))).toEqual([null, null, null]);
    const spent = play(game, "read", "read", "read");
    const refusal = "No moves are left. Undo one, or start again.";
    expect(reasons(spent)).toEqual([refusal, refusal, refusal]);
    expect(menu(spent, A)[0].reason).toBe(refusal);
  });

  test("a game never drops a move for an earlier one, and a scene without a goal does", () => {
    expect(reasons(play(game, "cut"), 0)[0]).toMatch(/before your last move/);
    const { turns } = play(written, "Crash A", "Back", "Back", "Back", "Back", "Crash B").position;
    expect(turns.map(({ name }) => name)).toEqual(["Crash B"]);
  });

  test("a later move does not cut short the time that an earlier fault was given", () => {
    const run = simulate(eager, { nodes: 2, model: steady({ latencyMs: 10 }), workload }).drawn({
      moves: { long: { pause: "B", forMs: 500 }, short: { pause: "A", forMs: 1 } },
      goal: { text: "Wait.", horizonMs: 100, atEnd: () => false },
    });
    const [first, second] = play(run, "long", "Back", "Back", "short").position.turns;
    expect(second.until).toBe(first.until);
  });

  test("under partial synchrony, a delay ends when the bound demands it", () => {
    const timing = partiallySynchronous({ gstMs: 100, deltaMs: 20 });
    const run = simulate(eager, { nodes: 2, model: steady({ latencyMs: 10, timing }), workload }).drawn({
      moves: { hold: { delay: "Request", forMs: 500 } },
      goal: "Break it.",
    });
    expect(play(run, "hold").position.execution.envelopes[0].arrivesAt).toBe(120_000);
  });

  test("a message that waits for a repair cannot be delayed, and a timely network cannot be cut", () => {
    const under = (options) =>
      simulate(eager, { nodes: 2, model: steady({ latencyMs: 10, ...options }), workload }).drawn({
        moves: { cut: { cut: ["A", "B"] }, hold: { delay: "Copy", forMs: 500 } },
        goal: "Break it.",
      });
    expect(reasons(play(under({}), "cut"))[1]).toBe("The cut already holds this message back.");
    expect(reasons(play(under({ timing: synchronous({ deltaMs: 20 }) })))[0]).toMatch(
      /every message in time/,
    );
  });

  test("a pause ends, even if nothing happens at its node afterward", () => {
    const moves = {
      nap: { pause: "B", forMs: 5 },
      ask: { client: "Ann", at: "A", operation: { f: "read" } },
    };
    const { staging, story } = play(game.drawn({ moves }), "nap", "ask");
    const conditions = story.steps.map(
      (step) => momentAt(staging, step, { since: null, subject: null }).members[1].condition,
    );
    expect([conditions[1], conditions.at(-1)]).toEqual(["paused", "up"]);
  });

  test("a button finds a node by its role, or as the crashed one", () => {
    const run = game.drawn({
      view: (_, { self }) => ({ role: "leader", term: self === "B" ? 10 : 9 }),
      moves: { kill: { crash: "leader" }, revive: { restart: "crashed" }, none: { crash: "candidate" } },
    });
    const played = play(run, "kill", "revive");
    expect(played.captions.slice(1, 3)).toEqual(["B crashed.", "B restarted."]);
    expect(reasons(played)).toEqual([null, "No node is down.", "There is no candidate at this step."]);
  });

  test("one button can crash a node and restart it", () => {
    const run = game.drawn({ moves: { reboot: [{ crash: "B" }, { restart: "B" }] } });
    expect(play(run, "reboot").captions.slice(1, 3)).toEqual(["B crashed.", "B restarted."]);
  });

  test("in a scene that plays by itself, a first move waits for its role", () => {
    const view = (value) => ({ role: value === 7 ? "leader" : "idle" });
    const run = written.drawn({ view, plays: true, moves: { kill: { crash: "leader" } } });
    expect(play(run, "kill").position.turns[0].now.micros).toBe(15_000);
  });

  test("a crash beyond f is disabled, also if the other crash is still to come", () => {
    expect(menu(play(game, "Crash A"), B)[0].reason).toBe(
      "Only 1 node may be down at a time, and in this run A fails.",
    );
    expect(menu(play(game, "Crash A", "Restart A"), B)[0].reason).toBeNull();
    for (const failures of [model.failures, crashStop({ f: 1 })]) {
      const faults = [crash("A", { atMs: 50 })];
      const run = simulate(eager, { nodes: 2, model: { ...model, failures }, faults }).drawn({
        goal: "Break it.",
      });
      expect(menu(play(run), B, 0)[0].reason).toMatch(/^Only 1 node may/);
    }
  });

  test("menus follow the moment, and offer the clients' operations without any typing", () => {
    const before = play(written);
    expect(labels(menu(before, A, 0))).toEqual(["Crash A", "Cut A off", "Ask A: write 7"]);
    expect(labels(menu(before, link, 0))).toEqual(["Cut the link", "Lose “Copy”", "Delay “Copy”"]);
    expect(labels(menu(before, link))).toEqual(["Cut the link"]);
    const after = play(written, "Cut A off", "Crash A");
    expect(labels(menu(after, A))).toEqual(["Restart A", "Reconnect A"]);
    const { imports } = faultCode(editsOf(after.position.turns), { failures: null });
    expect(imports).toEqual(["crash", "partition", "replay"]);
  });

  test("a scene with a goal keeps to its model", () => {
    const strict = simulate(eager, {
      nodes: 2,
      model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
      workload,
    });
    const played = play(strict.drawn({ goal: "Break it.", moves: { kill: { crash: "A" } } }));
    expect(menu(played, A, 0)).toEqual([]);
    expect(menu(played, link, 0).map(({ edits }) => edits[0].edit.forMs)).toEqual([20]);
    expect(reasons(played)).toEqual(["In this model, no node fails."]);
    expect(keepsModel(played.position)).toBe(true);
    expect(keepsModel(play(strict).position)).toBe(false);
    expect(played.position.execution.fingerprint).toBe(strict.fingerprint);
  });

  test("menus offer only the faults that the goal names", () => {
    const played = play(
      written.drawn({ goal: { text: "Break it.", faults: { crash: ["B"], lose: ["Copy"] } } }),
    );
    expect([A, B, link].map((thing) => labels(menu(played, thing, 0)))).toEqual([
      [],
      ["Crash B"],
      ["Lose “Copy”"],
    ]);
  });

  test("a fault from a menu does the same as the button with that fault", () => {
    const run = game.drawn({
      moves: { kill: [{ crash: "A" }, { client: "Bob", at: "B", operation: { f: "read" } }] },
    });
    expect(play(run, "Crash A").position.execution.fingerprint).toBe(
      play(run, "kill").position.execution.fingerprint,
    );
  });
});

describe("endings", () => {
  test("cut, write and read win, and the wrong answer is marked", () => {
    const { captions, staging, moment } = play(game, "cut", "write", "read");
    expect(captions.at(-1)).toBe("B answered Bob's “read”: nothing. A client got a wrong answer. You win.");
    expect(momentWords(staging, moment)).toBe(
      "A: value: 1. B: value: –. Ann: write 1: done. Bob: read: nothing, which is wrong. " +
        "The link between A and B is cut. Copy from A to B is lost.",
    );
  });

  test.each([
    ["write cut read", "B answered Bob's “read”: 1. A cannot reach B."],
    ["write read cut", "A cannot reach B."],
    ["cut read write", "A answered Ann's “write 1”: done. A cannot reach B. A changed state."],
  ])("%s ends with what happened and what is missing", (script, outcome) =>
    expect(ending(game, ...script.split(" "))).toBe(
      `${outcome} No moves left. Still open: Get a wrong answer.`,
    ),
  );

  test("a silent narrator hides neither a move nor its outcome", () => {
    const { captions } = play(game.drawn({ narrate: () => undefined }), "write");
    expect(captions[1]).toBe("Move 1: write.");
    expect(captions[2]).toMatch(/A and B changed state\. 2 moves left/);
    expect(ending(game, "Crash B", "read")).toMatch(/^Bob has no answer to “read”\. B is down\./);
  });

  test("with a patience, the client of a move gives up", () => {
    const run = simulate(game.protocol, { nodes: 2, model, patienceMs: 500 });
    expect(ending(run, "Crash B", "read")).toMatch(/^Bob got no answer to “read”, and gave up\./);
  });

  const lost = {
    text: "Lose the value.",
    atEnd: ({ states, down }) => down.includes("A") && states.A === 7 && states.B === null,
    won: ({ faults }) => `After ${faults.map(({ kind, nodes }) => `${kind} ${nodes}`).join(" and ")}.`,
    missed: ({ states }) => states.B === 7 && "B has it.",
  };

  test("a goal about the outcome waits for the messages in flight", () => {
    const run = written.drawn({ goal: lost });
    expect(ending(run, "Next", "Next", "Crash A")).toBe("B has it. Lose the value.");
    expect(ending(run, "Lose Copy", "Crash A")).toBe("After lose A,B and crash A. You win.");
  });

  test("a dead end asks for no further move", () => {
    const run = written.drawn({
      goal: { ...lost, moves: 3, missed: () => "B is gone.", isDeadEnd: () => true },
    });
    expect(ending(run, "Crash B")).toBe("B is gone. Undo, or start again.");
  });

  test("an unplayed game does not end on an aside about the network", () => {
    const run = simulate(eager, { nodes: 2, model, workload, faults: [crash("B", { atMs: 1 })] });
    const goal = { ...lost, missed: () => "A has it." };
    expect(ending(run.drawn({ narrate: () => undefined, goal }))).toBe("A has it. Lose the value.");
  });

  test("a protocol's own client gives up at its last timeout", () => {
    const { send, setTimer } = effects();
    const ask = [send("A", { type: "Order" }), setTimer("wait", { afterMs: 50 })];
    const ignored = {
      name: "ignored",
      init: ({ self }) => (self === "B" ? [1, ...ask] : [0]),
      onMessage: { Order: (state) => [state] },
      onTimer: { wait: (retries) => (retries > 0 ? [0, ...ask] : [0]) },
    };
    const { captions } = play(simulate(ignored, { nodes: 2, model }).drawn({ clients: ["B"] }));
    expect(captions.filter((text) => text.includes("gave up"))).toEqual([
      "B got no answer to “Order”, and gave up.",
    ]);
  });

  test("if timers never stop, the verdict states its horizon", () => {
    const tick = effects().setTimer("tick", { afterMs: 40 });
    const ticking = { ...eager, init: () => [null, tick], onTimer: { tick: (value) => [value, tick] } };
    const run = simulate(ticking, { nodes: 2, model, workload, until: { timeMs: 100 } });
    expect(ending(run.drawn({ goal: { ...lost, horizonMs: 300 } }), "Lose Copy", "Crash A")).toMatch(
      /\(Judged 300 ms after the last move\.\) You win\.$/,
    );
  });

  test("an exception is shown, and is no win", () => {
    const broken = { ...game.protocol, onMessage: { Copy: () => [null.value] } };
    const { position, captions } = play(simulate(broken, { nodes: 2, model }), "write");
    expect(outcomeOf(position)).toBe("threw");
    expect(captions.at(-1)).toMatch(/^The code failed at B\. TypeError/);
  });

  test("a caption that throws changes no verdict", () => {
    const { position } = play(
      game.drawn({ goal: { text: "Win.", won: () => null.text } }),
      "cut",
      "write",
      "read",
    );
    expect(outcomeOf(position)).toBe("won");
    expect(position.execution.appearance.mistakes[0]).toContain("without “won”");
  });

  test("saved moves win again, but not beside a fault from outside the game", () => {
    const { original, turns, execution } = play(game, "cut", "write", "read").position;
    const edits = editsOf(turns);
    const outcome = (faults) =>
      outcomeOf(resumed(original, { edits, without: [], ...faults }, { execution }));
    expect(outcome({})).toBe("won");
    expect(outcome({ without: ["nodes stay up"] })).toBe("out of moves");
    expect(outcome({ edits: edits.with(1, onNode.isolate(execution, 1, 9_000)) })).toBe("out of moves");
  });

  test("without a goal, the ending compares the run with the original", () => {
    const { captions } = play(written, "Cut A off");
    expect(captions).toContain("A answered Ann's “write 7”: done.");
    expect(captions.at(-1)).toBe("The run ends differently for B.");
    expect(ending(written, "Delay Copy")).toBe(
      "In the end, your change made no difference to what the nodes show.",
    );
  });
});

test("a narrator sees calls, the protocol's own messages and the past", () => {
  const narrate = ({ call, received, past }) =>
    call
      ? `${call.client} ${call.operation.f} ${call.outcome}`
      : received && `${received.type} after ${past[0].states.A}`;
  expect(play(written.drawn({ opening: "Two nodes.", narrate })).captions).toEqual([
    "Two nodes.",
    "Ann write pending",
    "Copy after null",
    "Ann write ok",
  ]);
  expect(written.end.nodes.map(({ state }) => state)).toEqual([7, 7]);
});

test.each([
  [true, "Vorbei. Undo, or start again."],
  [false, "Vorbei. 2 moves left."],
])("a dead end needs no English caption: %s", (isDeadEnd, caption) => {
  const goal = { text: "Gewinne.", moves: 3, missed: () => "Vorbei.", isDeadEnd: () => isDeadEnd };
  expect(ending(game.drawn({ goal }), "cut")).toBe(caption);
});

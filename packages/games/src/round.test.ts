import { readRoundRules } from "@lightcone/opponent/plays/round-rules";
import { crashRecovery, durable, effects, perfectClocks, simulate, steady } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { explainInconclusive } from "./inconclusive.ts";
import { createGame } from "./index.ts";
import { attackRepair } from "./attack-repair.ts";
import { askOpponent } from "../test/ask.ts";

const { reply, send, setTimer, cancelTimer, sync } = effects();
const meter = { spend() {} };
const copy = (id) => send("B", { type: "Copy", id });
const ack = (id) => send("A", { type: "Ack", id });
const isConfirmed = ({ history }) => history.some(({ kind }) => kind === "ok");

/** A confirms an order when B has it on its disk. */
function shop({ Copy, Ack, clocks, network, ...handlers } = {}, repair = {}) {
  const protocol = {
    name: "shop",
    init: () => [0],
    onRequest: (state, { id }) => [state, copy(id)],
    onMessage: {
      Copy: Copy ?? ((_, { id }) => [1, sync(), ack(id)]),
      Ack: Ack ?? ((state, { id }) => [state, reply(id, null), cancelTimer("wait", id)]),
    },
    onTimer: {},
    durable: (state) => state,
    onRestart: (state) => [state],
    ...handlers,
  };
  const model = steady({
    latencyMs: 10,
    loss: 0,
    failures: crashRecovery({ f: 1 }),
    storage: durable({ write: { afterMs: 1 } }),
    ...(clocks && { clocks }),
    ...network,
  });
  return simulate(protocol, { nodes: 2, model }).drawn({
    moves: { order: { client: "Ann", at: "A", operation: { f: "order" } } },
    goal: {
      text: "Lose a confirmed order.",
      moves: 1,
      faults: {},
      horizonMs: 100,
      atEnd: (end) => isConfirmed(end) && end.states.B === 0,
      duty: { text: "Confirm.", play: ["order"], atEnd: isConfirmed },
      repair: {
        text: "Repair it.",
        proof: "why",
        moves: {
          cut: { cut: ["A", "B"] },
          lose: { lose: "*" },
          delay: { delay: "Copy", forMs: 1_000 },
          stall: { pause: "B", forMs: 1_000 },
          reboot: [{ crash: "B" }, { restart: "B" }],
        },
        attacks: [
          ["cut", "order"],
          ["order", ["lose", "delay", "stall", "reboot"]],
        ],
        ...repair,
      },
    },
  });
}

const judge = (run, checksDuty = true) =>
  askOpponent([run], { kind: "attack", run: 0, searches: 1, checksDuty, prefersSolution: false }, meter);

const asks = (state, id, afterMs) => [state, copy(id), setTimer("wait", { afterMs }, id)];
const retrying = (tries, afterMs) => ({
  onRequest: (_, { id }) => asks(1, id, afterMs),
  onTimer: { wait: (n, { key }) => (n < tries ? asks(n + 1, key, afterMs) : [n, reply(key, null)]) },
});

test.each([
  ["waits", {}],
  ["retries forever", retrying(Infinity, 200)],
])("a repair that %s survives a finished search", (_, handlers) =>
  expect(judge(shop(handlers))).toMatchObject({ kind: "survived", isFinished: true }),
);

test.each([
  ["gives up after ten minutes", retrying(1, 600_000)],
  ["gives up after 500 tries", retrying(500, 50)],
  [
    "repeats itself 8,000 times before a timeout",
    {
      onRequest: (state, { id }) => [...asks(state, id, 50), setTimer("give up", { afterMs: 400_000 }, id)],
      onTimer: {
        wait: (state, { key }) => asks(state, key, 50),
        "give up": (state, { key }) => [state, reply(key, null), cancelTimer("wait", key)],
      },
      Ack: (state, { id }) => [state, reply(id, null), cancelTimer("wait", id), cancelTimer("give up", id)],
    },
  ],
  ["never syncs", { Copy: (_, { id }) => [1, ack(id)] }],
  ["syncs after its answer", { Copy: (_, { id }) => [1, ack(id), sync()] }],
])("a repair that %s loses in a scene, though a hint finds no win", (_, handlers) => {
  const run = shop(handlers);
  const { kind, turns } = judge(run);
  expect(kind).toBe("won");
  expect(createGame(run).after(turns).story.isWon).toBe(true);
  expect(judge(run, false).kind).toBe("survived");
});

test.each(["stall", "delay"])("a %s can end between a comparison of clocks and a timer", (move) => {
  const handlers = {
    clocks: perfectClocks,
    onRequest: (_, { id }) => asks(0, id, 300),
    onTimer: { wait: () => [1] },
    Copy: (_, { id }, { clock }) => [clock > 305 && clock < 311 ? 0 : 1, ack(id)],
  };
  expect(judge(shop(handlers, { attacks: [["order", move]] })).kind).toBe("won");
});

test("a move can come after a long silence", () => {
  const Copy = (_, { id }, { clock }) => [clock > 3_600_000 ? 0 : 1, ack(id)];
  expect(judge(shop({ clocks: perfectClocks, Copy }, { attacks: [["order"]] })).kind).toBe("won");
});

test("doing nothing and an unfinished search are no success", () => {
  expect(judge(shop({ onRequest: (state) => [state] })).duty).toBe("Confirm.");
  expect(attackRepair(shop(), readRoundRules(shop()), { effort: 300 }).isFinished).toBe(false);
});

test("a duty counts only in a round with a proof", () =>
  expect(judge(shop({ onRequest: (state) => [state] }, { proof: undefined })).kind).toBe("survived"));

function explainSearch(run) {
  const survived = { searches: [judge(run)], settings: 1, hasAllSettings: true };
  return explainInconclusive(survived, { repair: {} });
}

test.each([
  ["reboot", { failures: crashRecovery({ f: 0 }) }, {}],
  ["typo", {}, { moves: { typo: { lose: "Cpoy" } }, attacks: [["order", "typo"]] }],
  ["b", {}, { moves: { a: { crash: "A" }, b: { crash: "B" } }, attacks: [["b"], ["a", "b"]] }],
])("the impossible move %s is named", (move, network, repair) =>
  expect(explainSearch(shop({ network }, repair))).toContain(`needs the move “${move}”`),
);

test("an attack may run out of messages, or have a choice that is used up", () => {
  const attacks = [
    ["order", "lose", "lose", "lose", "lose"],
    ["cut", ["cut", "order"]],
  ];
  expect(explainSearch(shop({}, { attacks }))).toContain("proves nothing");
});

test("a picture stores none of the opponent's rules", () =>
  expect(createGame(shop()).start.execution.appearance.goal.repair).toEqual({
    text: "Repair it.",
    proof: "why",
  }));

test.each([
  [{ attacks: [["oder"]] }, "unknown move “oder”"],
  [{ attacks: [] }, "at least one"],
  [{ attacks: [["order", []]] }, "at least one"],
  [{ attacks: undefined }, "add attacks"],
  [{ duties: [] }, "duties"],
])("a review refuses the rules %j", (repair, message) =>
  expect(() => askOpponent([shop({}, repair)], { kind: "review", share: 0 }, meter)).toThrow(message),
);

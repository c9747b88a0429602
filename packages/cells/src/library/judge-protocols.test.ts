/** Generated scenarios against the classic protocols, whose mistakes need several exact faults. */
import { beforeAll, describe, expect, test } from "vitest";
import { executeChain } from "../runtime/index.ts";
import { library } from "./library.ts";

const opponentModule = "lightcone/diagrams/opponent";

beforeAll(() => library.load(["lightcone/simulation", "lightcone/services", opponentModule]));

function judge(answer, scene, effort) {
  const imports = `import { simulateServices } from "lightcone/services"; import { judgeScene } from "${opponentModule}";`;
  const chain = [
    { id: "answer", source: answer, isNodeMemory: true },
    { id: "answer/test", source: imports + scene },
  ];
  const request = { chain, seed: 1, budget: 60_000, opponent: { effort, isSolution: true } };
  const { error, outputs } = executeChain(request, { library, realm: globalThis });
  expect(error).toBeNull();
  return outputs.at(-1).shown.data;
}

const listKeys = ({ rules }) => rules.limits.flat().map(({ key }) => key);

function tellFailure({ findings }) {
  const { says, account } = findings.find(({ passes }) => !passes);
  return [says, account?.advice, account?.clues].join(" ");
}

describe("four nodes without customers, two of which crash forever", () => {
  const scene = `
    const names = ["A", "B", "C", "D"];
    const node = (self, number) => ({
      state: { largest: number },
      "POST /": ({ state, body }) => ((state.largest = Math.max(state.largest, body)), new Promise(() => {})),
      start: ({ state }) => void flood(() => {
        for (const peer of names) if (peer !== self) fetch("http://" + peer, { method: "POST", body: String(state.largest) });
      }),
    });
    judgeScene(simulateServices(Object.fromEntries(names.map((name, place) => [name, node(name, place)]))).drawn({
      scenarios: { limits: { crash: { nodes: names, times: 2 } } },
      checks: {
        "the survivors agree": (states, _, { down }) =>
          new Set(names.filter((name) => !down.includes(name)).map((name) => states[name].largest)).size === 1,
        "nobody restarts": (_, __, { faults }) => faults.every(({ kind }) => kind !== "restart"),
      },
    }));`;
  const flooding = (rounds) => `async function flood(tellAll) {
    for (let round = 0; round < ${rounds}; round++) {
      tellAll();
      await new Promise((wake) => setTimeout(wake, 100));
    }
  }`;

  test("agree after three rounds, and the rules mention no customer", () => {
    const judgment = judge(flooding(3), scene, 0.05);
    expect(judgment.passes).toBe(true);
    expect(judgment.findings[0].says).toMatch(/withstands \d+ generated scenarios\.$/);
    expect(listKeys(judgment)).toEqual(["eachMessageTakes", "limitLastingCrash", "limitTimes"]);
  });

  test("leave a check untested if they send nothing", () => {
    const { findings } = judge("function flood() {}", scene, 0.05);
    expect(findings[1]).toMatchObject({ check: "nobody restarts", passes: false, untested: true });
  });

  test("disagree after two, because each crash loses a part of a broadcast", () => {
    const judgment = judge(flooding(2), scene, 0.1);
    expect(judgment.findings[0].passes).toBe(false);
    expect(tellFailure(judgment).match(/forever/g)).toHaveLength(2);
  });
});

test("two clocks that are off put a later request first", () => {
  const scene = `
    const server = { "GET /": () => stamp() };
    judgeScene(simulateServices({ east: server, west: server }).drawn({
      scenarios: {
        request: ({ any }) => ({ at: any.of("east", "west"), operation: "GET /" }),
        limits: { customers: 2, longestGapMs: 50, clocks: { offByMs: 60 } },
      },
      checks: {
        "time moves on": (_, [first, second]) => !second || first.result.date <= second.result.date,
        "both clocks of a node are off by the same time, within the limit": {
          each: ({ atMs, result }) => Math.abs(result.now - atMs - 20) <= 60 && result.date === Math.floor(result.origin + result.now),
        },
      },
    }));`;
  const answer =
    "const stamp = () => ({ date: Date.now(), now: performance.now(), origin: performance.timeOrigin });";
  const judgment = judge(answer, scene, 0.2);
  expect(tellFailure(judgment)).toMatch(/The clock of .* is \d+ ms (ahead|behind)/);
  expect(judgment.findings[1].passes).toBe(true);
  expect(listKeys(judgment)).toContain("limitClocks");
});

describe("a proposer whose ballots reach only a bare majority", () => {
  const scene = `
    const acceptor = {
      state: { promised: 0, accepted: 0, value: null },
      "POST /:ballot"({ state, params, body }) {
        if (Number(params.ballot) < state.promised) return null;
        state.promised = Number(params.ballot);
        return body === undefined ? state : Object.assign(state, { accepted: state.promised, value: body });
      },
    };
    const proposer = { "POST /:ballot": ({ params }) => propose(params.ballot) };
    judgeScene(simulateServices({ proposer, A: acceptor, B: acceptor, C: acceptor }).drawn({
      scenarios: {
        request: ({ earlier }) => ({ operation: "POST /" + (earlier.length + 1) }),
        limits: { customers: 5, lose: {} },
      },
      checks: { "one value is chosen": (_, answers) => new Set(answers.map(({ result }) => result).filter(Boolean)).size <= 1 },
    }));`;
  const proposing = (order) => `async function propose(ballot) {
    const ask = (node, body) => fetch("http://" + node + "/" + ballot, { method: "POST", body, signal: AbortSignal.timeout(100) })
      .then((response) => response.json(), () => null);
    const askAll = async (body) => (await Promise.all(["A", "B", "C"].map((node) => ask(node, body)))).filter(Boolean);
    const promises = await askAll();
    if (promises.length < 2) return false;
    const value = promises.sort((a, b) => ${order}).find((one) => one.value)?.value ?? "value-" + ballot;
    return (await askAll(value)).length >= 2 && value;
  }`;

  test("must not take just any accepted value", () =>
    expect(tellFailure(judge(proposing("0"), scene, 0.15))).toMatch(/“one value is chosen” fails/));

  test("may take that of the highest ballot", () => {
    const { passes, baseline } = judge(proposing("b.accepted - a.accepted"), scene, 0.1);
    expect(passes).toBe(true);
    expect(baseline.scenarios.majorities).toBeGreaterThan(5);
  });
});

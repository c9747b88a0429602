import { checkLinearizability, counter } from "@lightcone/histories";
import {
  asynchronous,
  closedLoop,
  crash,
  defineProtocol,
  drop,
  effects,
  heal,
  isolate,
  links,
  partiallySynchronous,
  restart,
  simulate,
  synchronous,
  systemModel,
  uniform,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { tally } from "./fixtures/tally.ts";
import { judge, judging, judgmentText, overSeeds, serviceModel, testService, verbs } from "./index.ts";

const { send, reply, refuse, redirect } = effects();
const usual = { specification: counter, seeds: 0 };
const resultOf = (scenario, protocol = tally, options = {}) =>
  testService(protocol, { ...usual, ...options, scenarios: { only: scenario } }).findings[0];
const untested = (words) => ({ passes: false, untested: true, says: expect.stringContaining(words) });
const never = () => false;
const readOnly = {
  ...tally,
  onRequest: (state, request, context) =>
    request.operation.f === "add"
      ? [state, refuse(request.id, "busy")]
      : tally.onRequest(state, request, context),
};

describe("a scenario is untested", () => {
  it.each([
    ["has a condition that never holds", crash("B", { when: never })],
    ["picks no node", isolate(() => null, { atMs: 100, forMs: 50 })],
    ["is due after the end", crash("B", { atMs: 9_000 })],
    ["waits for more events than there are", crash("B", { afterEvents: 1e6 })],
    ["names a message that nobody sends", drop("B", "C", { nth: 1 })],
    ["restarts a node that is up", restart("B", { atMs: 100 })],
    ["heals on a condition that never holds", heal({ when: never })],
  ])("if one of its faults %s", (_, idle) => {
    const faults = [isolate("C", { atMs: 10, forMs: 10 }), idle];
    expect(resultOf({ faults, calmAtMs: 200 })).toMatchObject(untested("never struck"));
    expect(resultOf({ vary: () => ({ faults: [idle] }), calmAtMs: 200 })).toMatchObject(
      untested("never struck"),
    );
  });

  it("if a harsh fault cannot strike", () => {
    expect(resultOf({ harsh: ["partitions"], nodes: 1 })).toMatchObject(
      untested('"partitions" never struck'),
    );
    const model = systemModel({ timing: synchronous({ deltaMs: 10 }) });
    expect(testService(tally, { ...usual, model, seeds: 2 }).findings[0]).toMatchObject(
      untested("No harsh fault"),
    );
  });

  it("if no run reaches one of its situations", () => {
    const sometimes = { "there are events": ({ trace }) => trace.length > 0, "pigs fly": never };
    expect(resultOf({ sometimes, seeds: 2 }).says).toBe("In no run: “pigs fly”.");
  });

  it("if one kind of operation never succeeds, even without a deadline", () => {
    expect(resultOf({ progress: false }, readOnly)).toMatchObject(untested("No add succeeded"));
    const faults = [isolate("C", { atMs: 0, forMs: 100 })];
    expect(resultOf({ progress: false, faults }, readOnly)).toMatchObject(untested("No add succeeded"));
  });

  it("but not if one seed is repeated", () => {
    expect(resultOf({ faults: [crash("B", { when: never })] }, tally, { seed: 4 })).toMatchObject({
      passes: true,
      says: expect.stringContaining("never struck"),
    });
  });

  it("but not if it expects refusals", () => {
    const faults = [isolate("A", { atMs: 0 })];
    expect(resultOf({ faults, progress: false }).passes).toBe(true);
    const reboot = [crash("A", { atMs: 1 }), restart("A", { atMs: 2 })];
    expect(resultOf({ faults: reboot, progress: false }, readOnly).passes).toBe(true);
    expect(resultOf({ mayRefuse: ["add"] }, readOnly).passes).toBe(true);
    expect(resultOf({}, readOnly).says).toMatch(/no success in \d+ add operations/);
  });

  it("but not if a list restarts more nodes than are down", () => {
    const faults = [
      crash("B", { atMs: 100 }),
      ...["A", "B", "C"].map((node) => restart(node, { atMs: 200 })),
    ];
    expect(resultOf({ faults }).passes).toBe(true);
  });
});

describe("a service test", () => {
  it("says what a pass has tested, and what it has not decided", () => {
    const promising = {
      ...tally,
      eventually: { "it ends": { withinMs: 1e9, holds: never } },
      sometimes: { "it counts": ([a]) => a.state.sum > 0, "it overflows": never },
    };
    const scenarios = { restart: { faults: [crash("A", { atMs: 100 }), restart("A", { atMs: 200 })] } };
    expect(judgmentText(testService(promising, { ...usual, scenarios }))).toMatch(
      /^✓ restart\n {2}In 1 run. Faults that struck: crashes, restarts. Successful operations: add \d+, read \d+. Not decided: “it ends”, “it overflows”.$/,
    );
  });

  it("claims only faults of the network if there are no targets", () =>
    expect(
      JSON.stringify(testService(tally, { specification: counter, seeds: 1, targets: [], shrink: false })),
    ).toContain("faults of the network alone"));

  it.each([
    [{ scenarios: { calm: { targets: ["a"] } } }, 'testService({ targets }) is ["a"]'],
    [{ harsh: ["crash"] }, 'testService({ harsh }): There is no harsh fault "crash"'],
    [{ targets: ["a"] }, 'testService({ targets }) is ["a"]: give a list with some of the nodes A, B, C.'],
  ])("names the option in %j", (options, words) =>
    expect(() => testService(tally, { specification: counter, ...options })).toThrow(words),
  );

  it("lets a shop refuse to sell what it does not have", () => {
    const specification = {
      initial: 0,
      step: (stock, { f }) =>
        f === "restock" ? { state: stock + 1 } : stock > 0 ? { state: stock - 1 } : null,
    };
    const shop = {
      ...tally,
      onRequest(state, { id, operation }, { self }) {
        if (self !== "A") return [state, redirect(id, "A")];
        const outcome = specification.step(state.sum, operation);
        return outcome
          ? [{ ...state, sum: outcome.state }, reply(id, null)]
          : [state, refuse(id, "sold out")];
      },
    };
    const mix = [{ operation: { f: "restock" } }, { operation: { f: "sell" }, weight: 12 }];
    expect(resultOf({ seeds: 60, untilMs: 5_000 }, shop, { specification, mix })).toMatchObject({
      passes: true,
    });
  });

  it("does not speak of harsh faults if there are none", () => {
    expect(judgmentText(testService(tally, { ...usual, seeds: 1, harsh: [] }))).not.toContain("harsh");
  });

  it("goes on after an untested scenario", () => {
    const scenarios = { idle: { faults: [crash("B", { when: never })] }, plain: {} };
    const judgment = testService(tally, { ...usual, scenarios });
    expect(judgment).toMatchObject({ passes: false, findings: [{ untested: true }, { passes: true }] });
    expect(judgmentText(judgment)).toMatch(
      /^\? idle \(untested\)\n {2}The crash of B \(faults\[0\]\) never struck/,
    );
  });

  it("excuses only an untested check that the reference solution leaves untested too", () => {
    const host = judging({ ...verbs, meter: { spend() {}, excusedChecks: () => ["idle"] } });
    const options = { ...usual, scenarios: { idle: { faults: [crash("B", { when: never })] } } };
    const judgment = host.testService(tally, options);
    expect(judgment).toMatchObject({ passes: true, findings: [{ untested: true }] });
    expect(judgment.verdict).toBe(testService(tally, { ...usual, scenarios: { idle: {} } }).verdict);
    expect(host.testService(readOnly, options).passes).toBe(false);
  });
});

describe("a service that waits for each of its messages", () => {
  /** A passes every operation to B once, which is correct on reliable links. */
  const proxy = defineProtocol({
    name: "proxy",
    init: () => [{ sum: 0, results: {} }],
    onTimer: {},
    onRequest(state, { id, operation }, { self }) {
      if (self !== "A") return [state, redirect(id, "A")];
      if (id in state.results)
        return state.results[id] === null ? [state] : [state, reply(id, state.results[id])];
      return [
        { ...state, results: { ...state.results, [id]: null } },
        send("B", { type: "Do", id, operation }),
      ];
    },
    onMessage: {
      Do(state, { id, operation: { value = 0 } }) {
        const sum = state.sum + value;
        return [{ ...state, sum }, send("A", { type: "Done", id, sum })];
      },
      Done: (state, { id, sum }) => [{ ...state, results: { ...state.results, [id]: sum } }, reply(id, sum)],
    },
  });
  const resultUnder = (model, protocol = proxy) =>
    resultOf({ seeds: 12, nodes: 2, model: systemModel(model) }, protocol);

  it("is not blamed for the long delays of a model", () => {
    expect(resultUnder({ timing: asynchronous() }).passes).toBe(true);
    expect(resultUnder({ timing: partiallySynchronous({ gstMs: 4_000, deltaMs: 50 }) }).passes).toBe(true);
  });

  it("is still blamed for a message that it loses", () => {
    expect(resultUnder({ timing: asynchronous(), links: links({ loss: 0.1 }) }).reason).toBe("no progress");
  });

  it("learns which message is in transit, if the user chose its delay", () => {
    const latency = uniform({ betweenMs: [900, 1_000] });
    expect(resultUnder({ timing: asynchronous(), links: links({ latency }) }).says).toContain(
      "is in transit",
    );
  });
});

describe("a check is untested if it returns", () => {
  const workload = closedLoop({ clients: 1, operations: 3, mix: [{ operation: { f: "add" } }] });
  const options = { nodes: 2, model: serviceModel(2), workload, until: { timeMs: 500 } };
  const idle = { ...options, faults: [crash("B", { when: never })] };
  const late = { ...tally, eventually: { "it ends": { withinMs: 9_000, holds: never } } };
  const short = { ...options, until: { events: 5 } };
  const historyOf = ({ history }) => ({ history, verdict: checkLinearizability(counter, history) });

  it.each([
    ["a run whose fault never struck", () => simulate(tally, idle)],
    ["a run that ends before a deadline", () => simulate(late, short)],
    ["a run without a success", () => simulate(readOnly, options)],
    ["a history without a success", () => historyOf(simulate(readOnly, options))],
    ["seeds whose fault never struck", () => overSeeds(tally, idle, { count: 2, wrong: () => null })],
    ["seeds that end before a deadline", () => overSeeds(late, short, { count: 2 })],
    ["seeds without a success", () => overSeeds(readOnly, options, { count: 2 })],
    [
      "seeds that miss a situation",
      () => overSeeds({ ...tally, sometimes: { never } }, options, { count: 2 }),
    ],
  ])("%s", (_, check) => {
    expect(judge({ check }).findings).toMatchObject([{ passes: false, untested: true }]);
    expect(judge({ check: () => overSeeds(tally, options, { count: 2 }) }).passes).toBe(true);
  });
});

import { casRegister, checkLinearizability, explore } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import {
  closedLoop,
  constant,
  crashRecovery,
  durable,
  links,
  partiallySynchronous,
  partition,
  randomFaults,
  simulate,
  storyOf,
  sweep,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { type Command, multiPaxos, type Promised } from "../../src/multi-paxos/index.ts";
import { toFinish } from "../../src/multi-paxos/leader.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { withPatientClients } from "../fixtures/patient-clients.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { mutants } from "./mutants.ts";
import { linearizable } from "./properties.ts";
import { gap } from "./runs.ts";
import { stage } from "./scene.ts";

const operation = (id: string): Command => ({ type: "Operation", id, operation: null });
const write = (value: string) => ({ f: "write", value });

describe("Lamport 2001, §3", () => {
  it("a new leader fills a gap with a no-op, and finishes the slots after it", () => {
    const run = gap();
    expect(run.violations).toEqual([]);
    expect(storyOf(run)).toMatchSnapshot();
    const flow = messageFlow(run, ({ role, replica }) => {
      if (role.is === "follower") return null;
      return replica.slot > 0 ? `leader, has applied ${replica.slot}` : role.is;
    });
    expect(readme(import.meta.url)).toContain(flow);
  });

  it("a new leader first proposes, for each slot, the command accepted in the highest ballot", () => {
    const promises: readonly Promised[] = [
      { from: "A", accepted: { 2: { ballot: 1, command: operation("old") } } },
      {
        from: "B",
        accepted: {
          2: { ballot: 5, command: operation("new") },
          4: { ballot: 1, command: operation("last") },
        },
      },
    ];
    const noop = { type: "Noop" };
    expect(toFinish(promises, 2)).toEqual([operation("new"), noop, operation("last")]);
    expect(toFinish(promises, 5)).toEqual([]);
  });
});

describe("under random faults", () => {
  const nodes = ["A", "B", "C", "D", "E"];
  const model = systemModel({
    timing: partiallySynchronous({ gstMs: 2_000, deltaMs: 20 }),
    failures: crashRecovery({ f: 2 }),
    links: links({ loss: 0.05, duplication: 0.05 }),
    storage: durable({ write: { betweenMs: [0.1, 3] } }),
  });
  const workload = closedLoop({
    clients: 3,
    operations: 6,
    think: { betweenMs: [0, 300] },
    timeoutMs: 400,
    retries: 20,
    mix: [
      { operation: { f: "read" }, weight: 2 },
      { operation: (n: number, client: string) => write(`${client} ${n}`) },
    ],
  });

  const vary = (seed: number) => ({
    faults: randomFaults({ nodes, model, seed, count: 15, withinMs: 3_000 }),
  });

  it("a restarted replica ignores the answer to an old request, which would leave a gap", () => {
    const options = { nodes, model, workload, until: { timeMs: 9_000 }, seed: 962, ...vary(962) };
    expect(simulate(multiPaxos(), options).violations).toEqual([]);
  });

  it("replicas agree, every client is answered, and clients see one register", () => {
    const count = deep(10, 100);
    const verdicts = new Set<string>();
    let unanswered = 0;
    const { failed, reached } = sweep(
      multiPaxos(),
      { nodes, model, workload, until: { timeMs: 9_000 } },
      {
        from: 1,
        count,
        vary,
        measure({ history }) {
          verdicts.add(checkLinearizability(casRegister, history).kind);
          unanswered += 18 - history.filter(({ kind }) => kind === "ok").length;
          return {};
        },
      },
    );
    expect(Object.entries(failed).filter(([, { hits }]) => hits > 0)).toEqual([]);
    expect(Object.entries(reached).filter(([, { hits }]) => hits === 0)).toEqual([]);
    expect({ verdicts: [...verdicts], unanswered }).toEqual({ verdicts: ["ok"], unanswered: 0 });
    covered({ seeds: count });
  });
});

describe("known limits and special cases", () => {
  const steady = (gstMs = 0) =>
    systemModel({
      timing: partiallySynchronous({ gstMs, deltaMs: 10 }),
      links: links({ latency: constant({ ms: 10 }) }),
    });

  it("a request that the client repeats is proposed once, however slow the disks are", () => {
    const run = simulate(multiPaxos(), {
      nodes: 3,
      model: systemModel({
        timing: synchronous({ deltaMs: 2 }),
        storage: durable({ write: { afterMs: 40 } }),
      }),
      workload: closedLoop({
        clients: 1,
        operations: 3,
        timeoutMs: 10,
        retries: 10_000,
        mix: [{ operation: { f: "read" } }],
      }),
      until: { timeMs: 10_000 },
    });
    const [first] = run.worldAt(run.metrics.events - 1).nodes;
    expect(first!.state!.chosen.flatMap((command) => (command.type === "Noop" ? [] : command.id))).toEqual([
      ...["c1-1", "c1-2", "c1-3"],
    ]);
  });

  it("a stale read may return an old value", () => {
    const workload = closedLoop({
      clients: 2,
      operations: 20,
      think: { afterMs: 30 },
      timeoutMs: 100,
      retries: 5,
      mix: [{ operation: (n: number, c: string) => (c === "c1" ? write(`${n}`) : { f: "stale read" }) }],
    });
    const faults = [partition({ groups: [["A", "C"], ["B"]] }, { atMs: 500 })];
    const run = simulate(multiPaxos(), { nodes: 3, model: steady(2_000), workload, faults, seed: 16 });
    expect(run.violations).toEqual([]);
    const asReads = run.history.map((event) =>
      event.kind === "invoke" && event.client === "c2" ? { ...event, operation: { f: "read" } } : event,
    );
    expect(checkLinearizability(casRegister, asReads).kind).toBe("illegal");
  });

  it("two candidates interrupt each other forever unless their timeouts are random", () => {
    const chosenBy = (patienceMs: readonly [number, number]) => {
      const run = simulate(multiPaxos({ patienceMs }), {
        nodes: 3,
        model: steady(),
        seed: 1,
        until: { timeMs: 3_000 },
      });
      return run.worldAt(run.metrics.events - 1).nodes.some(({ state }) => state?.role.is === "leader");
    };
    expect({ fixed: chosenBy([15, 15]), random: chosenBy([15, 100]) }).toEqual({
      fixed: false,
      random: true,
    });
  });
});

describe("in every order of events", () => {
  it("two possible leaders and one client request violate no property", () => {
    const { protocol, options } = stage({ ballots: [1, 2], asks: { c1: write("x") } });
    const { verdict, unreached, distinct, generated, depth } = explore(protocol, options);
    expect({ verdict, unreached }).toEqual({ verdict: { kind: "ok" }, unreached: [] });
    expect({ distinct, generated, depth }).toEqual({ distinct: 14_507, generated: 67_106, depth: 20 });
    covered({ states: distinct });
  });

  const history = {
    [linearizable]: (seen: Parameters<typeof checkLinearizability>[1]) =>
      checkLinearizability(casRegister, seen).kind === "ok",
  };

  it("two possible leaders and two client requests violate no property in the explored part", () => {
    const { protocol, options } = stage({ ballots: [1, 2], asks: { c1: write("x"), c2: write("y") } });
    const states = deep(15_000, 150_000);
    const { verdict, distinct } = explore(protocol, { ...options, limits: { states } });
    expect(verdict.kind).toBe("unknown"); // no violation found, but not exhausted
    expect(distinct).toBeGreaterThanOrEqual(states);
    covered({ states: distinct });
  });

  /** The number of steps in the shortest counterexample. */
  const lengths: Readonly<Record<string, number>> = {
    "a new leader puts nothing where others have accepted something": 10,
    "a new leader finishes only what it has accepted itself": 12,
    "a new leader does not prepare": 8,
    "an acceptor accepts below its promise": 7,
    "messages do not wait for the disk": 12,
    "what was accepted in an old ballot is taken for chosen": 14,
    "a request that is repeated is performed again": 13,
  };

  it.each(Object.entries(mutants))("catches the mutant: %s", (name, { rules, killedBy, scene }) => {
    const { protocol, options } = stage(scene, rules);
    const found = explore(protocol, {
      ...withPatientClients(options),
      ...(killedBy === linearizable ? { history } : {}),
    });
    expect(counterexampleOf(found)).toMatchObject({ property: killedBy, steps: lengths[name] });
  });
});

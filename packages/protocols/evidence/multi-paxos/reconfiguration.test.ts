import { casRegister, checkLinearizability } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import {
  closedLoop,
  constant,
  crash,
  crashRecovery,
  durable,
  links,
  type NodeId,
  partiallySynchronous,
  randomFaults,
  restart,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { standardRules, multiPaxos, type Rules } from "../../src/multi-paxos/index.ts";
import { mutantsOfLongRuns } from "./mutants.ts";
import { linearizable } from "./properties.ts";

const write = (value: unknown) => ({ f: "write", value });
const configure = (...members: NodeId[]) => ({ f: "configure", members });

describe("without faults", () => {
  const model = systemModel({
    timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
    failures: crashRecovery({ f: 1 }),
    links: links({ latency: constant({ ms: 10 }) }),
  });
  const client = (operations: number, operation: (n: number) => unknown) =>
    closedLoop({
      clients: 1,
      operations,
      think: { afterMs: 30 },
      timeoutMs: 200,
      retries: 20,
      mix: [{ operation }],
    });

  it("Lamport 2001, §3: a configuration chosen in slot i takes effect from slot i + α on", () => {
    const workload = client(8, (n) => (n === 2 ? configure("C", "D", "E") : write(n)));
    const run = simulate(multiPaxos({ members: ["A", "B", "C"], window: 3 }), {
      nodes: 5,
      model,
      workload,
      seed: 1,
      until: { timeMs: 4_000 },
    });
    expect(run.violations).toEqual([]);
    const { nodes } = run.worldAt(run.metrics.events - 1);
    const acceptedBy = (slot: number) =>
      nodes.filter(({ state }) => state!.accepted[slot]).map(({ id }) => id);
    const slotOf =
      nodes[0]!.state!.chosen.findIndex((command) => command.type === "Operation" && command.id === "c1-2") +
      1;
    expect(nodes.map(({ state }) => state!.replica.configurations)).toEqual(
      nodes.map(() => [{ from: slotOf + 3, members: ["C", "D", "E"] }]),
    );
    expect([acceptedBy(slotOf + 2), acceptedBy(slotOf + 3)]).toEqual([
      ["A", "B", "C"],
      ["C", "D", "E"],
    ]);
  });

  it("a configuration needs a member, and ignores duplicates", () => {
    const wishes: Readonly<Record<number, unknown>> = { 2: configure(), 4: configure("B", "B") };
    const { history } = simulate(multiPaxos({ window: 1 }), {
      nodes: 3,
      model,
      workload: client(6, (n) => wishes[n] ?? write(n)),
      seed: 1,
      until: { timeMs: 10_000 },
    });
    const ends = history.filter(({ kind }) => kind !== "invoke").map(({ id, kind }) => `${id}: ${kind}`);
    expect(ends).toEqual([
      ...["c1-1: ok", "c1-2: fail", "c1-3: ok"],
      ...["c1-4: ok", "c1-5: ok", "c1-6: ok"],
    ]);
  });

  it("a replica that was down gets a snapshot, and only the commands after it", () => {
    const run = simulate(multiPaxos({ compactAfter: 5 }), {
      nodes: 3,
      model,
      workload: client(24, write),
      faults: [crash("C", { atMs: 400 }), restart("C", { atMs: 1_500 })],
      seed: 1,
      until: { timeMs: 4_000 },
    });
    expect(run.violations).toEqual([]);
    const states = run.worldAt(run.metrics.events - 1).nodes.map(({ state }) => state!);
    expect(states.map(({ replica }) => replica)).toEqual(states.map(() => states[0]!.replica));
    expect(Math.min(...states.map(({ replica }) => replica.slot))).toBeGreaterThanOrEqual(24);
    for (const { chosen, accepted, snapshot } of states) {
      expect(chosen.length).toBeLessThanOrEqual(5);
      expect(Object.keys(accepted).every((slot) => Number(slot) > snapshot.slot)).toBe(true);
    }
  });
});

describe("under random faults, while the members change repeatedly", () => {
  const nodes = ["A", "B", "C", "D", "E", "F"];
  const model = systemModel({
    timing: partiallySynchronous({ gstMs: 2_000, deltaMs: 20 }),
    failures: crashRecovery({ f: 1 }),
    links: links({ loss: 0.2, duplication: 0.05 }),
    storage: durable({ write: { betweenMs: [0.1, 3] } }),
  });
  const configurations = [
    configure("D", "E", "F"),
    configure("A", "B", "C"),
    configure("B", "D", "F"),
    configure("A", "C", "E"),
  ];
  const operationOf = (n: number, client: NodeId) => {
    if (client === "c4") return configurations[(n - 1) % configurations.length];
    return n % 3 === 0 ? { f: "read" } : write(`${client} ${n}`);
  };
  const workload = closedLoop({
    clients: 4,
    operations: 6,
    think: { betweenMs: [0, 100] },
    timeoutMs: 60,
    retries: 400,
    mix: [{ operation: operationOf }],
  });

  /** The violated properties, and the number of answered requests. */
  function outcomeOf(seed: number, rules: Rules = standardRules) {
    const { violations, history } = simulate(
      multiPaxos({ members: ["A", "B", "C"], window: 3, compactAfter: 1 }, rules),
      {
        nodes,
        model,
        workload,
        faults: randomFaults({ nodes, model, seed, count: 40, withinMs: 3_000 }),
        seed,
        until: { timeMs: 15_000 },
        trace: false,
      },
    );
    const ofRegister = history.filter(({ client }) => client !== "c4");
    const isRegister = checkLinearizability(casRegister, ofRegister).kind === "ok";
    return {
      broken: [...violations.map(({ property }) => property), ...(isRegister ? [] : [linearizable])],
      answered: history.filter(({ kind }) => kind === "ok").length,
    };
  }

  it("replicas agree, every client is answered, and clients see one register", () => {
    const count = deep(3, 100);
    for (let seed = 1; seed <= count; seed++)
      expect({ seed, ...outcomeOf(seed) }).toEqual({ seed, broken: [], answered: 24 });
    covered({ seeds: count });
  });

  /** The first seed that catches each mutant. */
  const seeds: Readonly<Record<string, number>> = {
    "a new configuration rules at once": 5,
    "an acceptor forgets in a crash what it has accepted": 41,
    "a snapshot is without the results of what was performed": 732,
  };

  it.each(Object.entries(mutantsOfLongRuns))("catches the mutant: %s", (name, { rules, killedBy }) => {
    expect(outcomeOf(seeds[name]!, rules).broken).toContain(killedBy);
  });
});

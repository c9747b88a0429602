import { explore } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import {
  asynchronous,
  closedLoop,
  constant,
  crash,
  crashRecovery,
  durable,
  type HistoryEvent,
  isolate,
  links,
  partiallySynchronous,
  randomFaults,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { differenceTo, synchronized, type Transaction } from "../../src/zab/history.ts";
import { type History, zab, type Zxid } from "../../src/zab/index.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { mutants } from "./mutants.ts";
import { takeover } from "./runs.ts";
import { oneAfterTheOther, stage } from "./scene.ts";

it("a new primary completes the broadcasts of the old one, and a proposal that reached no other server is deleted", () => {
  const run = takeover();
  expect({ violations: run.violations, unreached: run.unreached }).toEqual({ violations: [], unreached: [] });
  const flow = messageFlow(run, ({ role }) =>
    role.is === "leading" && role.phase === "broadcast" ? "is the primary" : null,
  );
  expect(readme(import.meta.url)).toContain(flow.replace(/^.*: (Notification|Ping|Pong).*\n/gm, ""));
});

describe("synchronization", () => {
  const transaction = (...zxid: Zxid): Transaction => ({ zxid, id: zxid.join(), change: null });
  const history = (snapshot: Zxid, ...log: Zxid[]): History => ({
    snapshot: { zxid: snapshot, state: null },
    log: log.map((zxid) => transaction(...zxid)),
  });
  const leader = history([1, 1], [1, 2], [1, 3], [3, 1]);

  it.each<[string, string, History]>([
    ["is behind", "DIFF", history([0, 0], [1, 1], [1, 2])],
    [
      "has a transaction of an old primary that no other server has",
      "TRUNC",
      history([0, 0], [1, 1], [1, 2], [1, 3], [1, 4]),
    ],
    ["lacks transactions that the leader's log no longer has", "SNAP", history([0, 0])],
  ])("a follower that %s gets a %s", (_, type, follower) => {
    const difference = differenceTo(leader, follower.log.at(-1)?.zxid ?? follower.snapshot.zxid);
    expect(difference.type).toBe(type);
    const [after, expected] = [synchronized(follower, difference), leader].map(({ log }) =>
      log.slice(-2).map(({ id }) => id),
    );
    expect(after).toEqual(expected);
    expect(synchronized(synchronized(follower, difference), difference).log).toEqual(
      synchronized(follower, difference).log,
    );
  });
});

describe("every request is answered", () => {
  const unansweredIn = (history: readonly HistoryEvent[]) =>
    history.filter(({ kind }) => kind === "invoke").length -
    history.filter(({ kind }) => kind === "ok").length;

  it("even if servers repeat their votes as often as they wait for better ones", () => {
    const model = systemModel({
      timing: partiallySynchronous({ gstMs: 0, deltaMs: 1 }),
      links: links({ latency: constant({ ms: 1 }), fifo: true }),
    });
    const workload = closedLoop({ clients: 1, operations: 1, mix: [{ operation: "x" }], retries: 20 });
    const protocol = zab({ patienceMs: 20, heartbeatMs: 5, settleMs: 20 });
    const { history } = simulate(protocol, { nodes: 2, model, workload, until: { timeMs: 5_000 } });
    expect(history).toHaveLength(2);
    expect(unansweredIn(history)).toBe(0);
  });

  it("even if the leader's only remaining follower has promised a later epoch", () => {
    const { init, ...protocol } = zab();
    const run = simulate(
      {
        ...protocol,
        init(context) {
          const [state, ...effects] = init(context);
          return [context.self === "B" ? { ...state, acceptedEpoch: 7 } : state, ...effects];
        },
      },
      {
        nodes: 3,
        model: systemModel({
          timing: asynchronous(),
          failures: crashRecovery({ f: 1 }),
          links: links({ latency: constant({ ms: 10 }), fifo: true }),
        }),
        workload: closedLoop({
          clients: 1,
          operations: 1,
          at: "C", // which leads
          think: { afterMs: 1_500 },
          mix: [{ operation: "x" }],
          retries: 100,
        }),
        faults: [isolate("B", { atMs: 0, forMs: 800 }), crash("A", { atMs: 1_000 })],
        until: { timeMs: 10_000 },
      },
    );
    expect(run.history).toHaveLength(2);
    expect(unansweredIn(run.history)).toBe(0);
  });

  it("even if the followers promised the leader's epoch before, and still answer its heartbeats", () => {
    const nodes = ["A", "B", "C", "D", "E"];
    const model = systemModel({
      timing: partiallySynchronous({ gstMs: 2_000, deltaMs: 20 }),
      failures: crashRecovery({ f: 2 }),
      links: links({ fifo: true }),
      storage: durable({ write: { betweenMs: [0.1, 3] } }),
    });
    const workload = closedLoop({
      clients: 3,
      operations: 6,
      think: { betweenMs: [0, 300] },
      timeoutMs: 400,
      retries: 20,
      mix: [{ operation: (n: number, client: string) => `${client} ${n}` }],
    });
    const faults = randomFaults({ nodes, model, seed: 129, count: 15, withinMs: 3_000 });
    const until = { timeMs: 9_000 };
    const run = simulate(zab({ logLength: 3 }), { nodes, model, workload, until, seed: 129, faults });
    expect(run.history).toHaveLength(36);
    expect(unansweredIn(run.history)).toBe(0);
  });
});

describe("in every order of events", () => {
  it("keeps its properties, whenever each server moves from leader A to leader B, while a client sends a request to A", () => {
    const all = oneAfterTheOther("A", "B");
    const leaders = deep({ ...all, C: ["A"] }, all); // without C, which stays with A, far fewer orders are possible
    const { protocol, options } = stage({ leaders, clients: 1 });
    const { verdict, unreached, distinct, depth } = explore(protocol, options);
    expect({ verdict, unreached }).toEqual({ verdict: { kind: "ok" }, unreached: [] });
    expect({ distinct, depth }).toEqual(
      deep({ distinct: 5_218, depth: 28 }, { distinct: 43_450, depth: 35 }),
    );
    covered({ states: distinct });
  });

  it("keeps its properties up to a limit of states if one server also crashes", () => {
    const { protocol, options } = stage({ leaders: oneAfterTheOther("A", "B"), clients: 1, crashes: 1 });
    const { verdict, distinct } = explore(protocol, {
      ...options,
      limits: { states: deep(5_000, 400_000) },
    });
    expect(verdict.kind).toBe("unknown"); // no violation up to the limit
    covered({ states: distinct });
  });

  /** The number of steps in the shortest counterexample. */
  const lengths: Readonly<Record<string, number>> = {
    "a leader does not give way to a server that knows more": 16,
    "a follower promises the same epoch to two leaders": 15,
    "a server that restarts has forgotten its promise": 26,
    "a follower keeps what its leader has never heard of": 25,
    "messages do not wait for the disk": 13,
  };

  it.each(Object.entries(mutants))("is caught when %s", (name, { rules, killedBy, scene }) => {
    const { protocol, options } = stage(scene, rules);
    expect(counterexampleOf(explore(protocol, options))).toMatchObject({
      property: killedBy,
      steps: lengths[name],
    });
  });
});

import { casRegister, checkLinearizability } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import { executionOf, isolate, type MessageContext, simulate, sweep } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import {
  type Attack,
  attacks,
  standardRules,
  type Certificate,
  pbft,
  pbftClients,
  type Request,
  type Trial,
  trial,
} from "../../src/pbft/index.ts";
import { toPropose } from "../../src/pbft/new-view.ts";
import { oneOrder } from "../../src/pbft/properties.ts";
import type { ViewChange } from "../../src/pbft/state.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { mutants } from "./mutants.ts";
import { linearizable, live } from "./properties.ts";
import { silentPrimary } from "./runs.ts";

type History = Parameters<typeof checkLinearizability>[1];
const answered = (history: History) =>
  (history as readonly { readonly kind: string }[]).filter(({ kind }) => kind === "ok").length;
const asked = 18; // three clients, six operations each

/** Runs many seeds against one attack. Returns the violated properties, and the number of unanswered requests. */
function against(attack: Attack, count: number, more: Partial<Trial> = {}) {
  const verdicts = new Set<string>();
  let unanswered = 0;
  const given = (seed: number) => trial({ attack, seed, ...more });
  const { failed, reached } = sweep(pbft(more.options), given(1), {
    from: 1,
    count,
    vary: given,
    measure({ history }) {
      verdicts.add(checkLinearizability(casRegister, history).kind);
      unanswered += asked - answered(history);
      return {};
    },
  });
  covered({ seeds: count });
  const hits = (of: typeof failed) => Object.entries(of).filter(([, found]) => found.hits > 0);
  return { failed: hits(failed), reached: hits(reached).length, verdicts: [...verdicts], unanswered };
}
const correct = { failed: [], reached: 1, verdicts: ["ok"], unanswered: 0 };

describe("Castro and Liskov 1999, §4", () => {
  it("§4.4 a silent primary is replaced, and the others answer the client", () => {
    const run = silentPrimary();
    expect(run.violations).toEqual([]);
    const flow = messageFlow(run, ({ view, isChanging, service }) => {
      if (isChanging) return `wants view ${view}`;
      return view > 0 ? `is in view ${view}, has executed ${service.seq}` : null;
    });
    expect(readme(import.meta.url)).toContain(flow.replace(/ \{.*$/gm, ""));
  });

  it("§4.4 a new view begins with what was prepared in the latest view, and fills gaps with null requests", () => {
    const request = (by: string): Request => ({ by, value: { timestamp: 1, operation: null } });
    const certificate = (view: number, seq: number, by: string): Certificate => ({
      proposal: {
        vote: { by: "A", value: { phase: "pre-prepare", view, seq, digest: by } },
        request: request(by),
      },
      prepares: [],
    });
    const change = (by: string, stable: number, prepared: readonly Certificate[]): ViewChange => ({
      by,
      value: { to: 3, stable, proof: [], prepared },
    });
    const changes = [
      change("A", 0, [certificate(0, 1, "old"), certificate(0, 2, "c1")]),
      change("B", 0, [certificate(1, 2, "c2"), certificate(1, 4, "c3")]),
      change("C", 0, []),
    ];
    expect(toPropose(standardRules, changes)).toEqual([request("old"), request("c2"), null, request("c3")]);
  });

  it("§4.3 a replica that was isolated installs the state that a checkpoint proves", () => {
    const options = { checkpointEvery: 2, window: 4 };
    const run = simulate(pbft(options), {
      ...trial({ attack: "lies to clients", faulty: ["A"], seed: 1, gstMs: 1_500, options }),
      faults: [isolate("D", { atMs: 50, forMs: 1_450 })],
    });
    const { envelopes, messages, nodes } = executionOf(run);
    const states = envelopes.filter(({ to, message }) => {
      const { type } = messages[message] as { readonly type: string };
      return type === "State" && nodes[to] === "D";
    });
    expect(run.violations).toEqual([]);
    expect(states.length).toBeGreaterThan(0);
    const executed = run.worldAt(run.metrics.events - 1).nodes.slice(1, 4);
    expect(executed.map(({ state }) => state?.service.machine)).toEqual(
      Array(3).fill(executed[0]!.state!.service.machine),
    );
  });

  it("§4.4 the checkpoint at the start of a view is the low watermark, even for a replica that lacks its state", () => {
    const sign = <Value>(by: string, value: Value) => ({ by, value });
    const context = { self: "D", from: "B", peers: ["A", "B", "C"], cluster: ["A", "B", "C", "D"] };
    const signing = { ...context, sign: (value: unknown) => sign("D", value) } as unknown as MessageContext;
    const voters = ["A", "B", "C"];
    const proof = voters.map((by) => sign(by, { checkpoint: 4, digest: "of the state" }));
    const changes = voters.map((by) => sign(by, { to: 1, stable: 4, proof, prepared: [] }));
    const newView = sign("B", { view: 1, changes, proposals: [] });
    const protocol = pbft();
    const [begun] = protocol.init(signing);
    const [state, ...effects] = protocol.onMessage.NewView(begun, { type: "NewView", newView }, signing);
    expect([state.view, state.stable.seq, state.service.seq]).toEqual([1, 4, 0]);
    expect(effects).toContainEqual({ type: "send", to: "A", message: { type: "Fetch", proof } });
  });

  it("§4.4 a replica that wants a later view counts for this one, even if its view changes arrive in the wrong order", () => {
    const options = { patienceMs: 50 };
    const given = trial({ attack: "says nothing", seed: 5, deltaMs: 100, gstMs: 3_000, options });
    expect(answered(simulate(pbft(options), given).history)).toBe(asked);
  });
});

describe("with f faulty replicas it is safe, and live once messages arrive in time", () => {
  it.each(attacks)("if one of four %s", (attack) => {
    expect(against(attack, deep(1, 20))).toEqual(correct);
  });
});

describe("with one more faulty replica, or one fewer correct one, it is not safe", () => {
  const broken = (more: Partial<Trial>) =>
    simulate(pbft(), trial({ attack: "has two faces", seed: 1, ...more })).violations.map(
      ({ property }) => property,
    );

  it("f + 1 two-faced replicas make the others commit different requests", () => {
    expect(broken({ faulty: ["A", "B"] })).toContain(oneOrder);
  });

  it("f two-faced replicas of 3f are enough", () => {
    expect(broken({ nodes: ["A", "B", "C"], faulty: ["A"] })).toContain(oneOrder);
  });

  it("a client that accepts a single reply can be deceived", () => {
    const workload = pbftClients({ clients: 1, operations: 3, f: 0, operation: () => ({ f: "read" }) });
    const run = simulate(pbft(), { ...trial({ attack: "lies to clients", seed: 1, gstMs: 0 }), workload });
    expect(checkLinearizability(casRegister, run.history).kind).toBe("illegal");
  });
});

describe("mutants", () => {
  it.each(Object.entries(mutants))("%s", (name, { rules, killedBy, trial: given }) => {
    const run = simulate(pbft(given.options, rules), trial(given));
    const violated = run.violations.find(({ property }) => property === killedBy);
    const isSeenByClients =
      killedBy === live
        ? answered(run.history) < asked
        : killedBy === linearizable && checkLinearizability(casRegister, run.history).kind === "illegal";
    expect(violated !== undefined || isSeenByClients).toBe(true);
    // The number of events until the violation; null if only the clients' history shows it.
    expect([name, violated?.event ?? null]).toMatchSnapshot();
  });
});

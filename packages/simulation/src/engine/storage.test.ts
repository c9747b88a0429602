import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import {
  amnesic,
  asynchronous,
  constant,
  corruptDisk,
  crash,
  crashRecovery,
  defineProtocol,
  durable,
  effects,
  executionOf,
  lieAboutSync,
  links,
  pause,
  restart,
  simulate,
  storyOf,
  type Storage,
  synchronous,
  systemModel,
  torn,
} from "../index.ts";

/**
 * A acknowledges requests and counts them. With the order `early`, it acknowledges before the write is on disk, which
 * is the mistake; with `late`, it waits. B sends a request every millisecond and remembers the highest number
 * acknowledged.
 */
type Message = { readonly type: "Add" } | { readonly type: "Added"; readonly count: number };
type State = { readonly count: number; readonly twin: number; readonly acknowledged: number };
const { send, setTimer, sync } = effects<Message, "ask">();
const zero: State = { count: 0, twin: 0, acknowledged: 0 };

const counter = (order: "early" | "late" | "never") =>
  defineProtocol<State, Message, "ask">({
    name: `counter, ${order}`,
    init: ({ self }) => (self === "B" ? [zero, setTimer("ask", { afterMs: 1 })] : [zero]),
    onTimer: { ask: (state) => [state, send("A", { type: "Add" }), setTimer("ask", { afterMs: 1 })] },
    onMessage: {
      Add(state, _, { from }) {
        const count = state.count + 1;
        const answer = send(from, { type: "Added", count });
        const next = { ...state, count, twin: count };
        if (order === "never") return [next, answer];
        return order === "early" ? [next, answer, sync()] : [next, sync(), answer];
      },
      Added: (state, { count }) => [{ ...state, acknowledged: Math.max(state.acknowledged, count) }],
    },
    durable: ({ count, twin }) => ({ count, twin }),
    onRestart: ({ count, twin }: { count: number; twin: number }) => [{ ...zero, count, twin }],
    always: {
      "what was acknowledged is not forgotten": ([a, b]) => !a!.up || a!.state.count >= b!.state.acknowledged,
      "a write is whole": ([a]) => a!.state.count === a!.state.twin,
    },
  });

const run = (
  order: "early" | "late" | "never",
  storage: Storage,
  seed: number,
  disk: "any" | "synced" | "latest" = "any",
) =>
  simulate(counter(order), {
    nodes: 2,
    model: systemModel({ timing: synchronous({ deltaMs: 1 }), failures: crashRecovery({ f: 1 }), storage }),
    faults: [crash("A", { atMs: 6, disk }), restart("A", { atMs: 7 })],
    seed,
    until: { timeMs: 9 },
  });

const seeds = Array.from({ length: deep(80, 2_000) }, (_, i) => i);
const violated = (order: "early" | "late" | "never", storage: Storage) => {
  covered({ seeds: seeds.length });
  return new Set(
    seeds.flatMap((seed) => run(order, storage, seed).violations.map(({ property }) => property)),
  );
};
const slow = { write: { betweenMs: [0.5, 2] as const } };

describe("storage", () => {
  it("S1 effects after a sync wait until its write is on disk, while other steps continue", () => {
    const story = storyOf(run("late", durable(slow), 1))
      .split("\n")
      .filter((line) => line.includes(" A "));
    expect(story.join("\n")).toMatchInlineSnapshot(`
      "0.000 ms  A  starts
      1.000 ms  B  timer "ask"  sends Add to A (at 1.465)  sets "ask" for 2.000
      1.465 ms  A  receives Add from B
      2.000 ms  B  timer "ask"  sends Add to A (at 2.315)  sets "ask" for 3.000
      2.315 ms  A  receives Add from B
      2.319 ms  A  has written to disk  sends Added {"count":1} to B (at 2.503)
      3.000 ms  B  timer "ask"  sends Add to A (at 3.725)  sets "ask" for 4.000
      3.725 ms  A  receives Add from B
      4.000 ms  B  timer "ask"  sends Add to A (at 4.982)  sets "ask" for 5.000
      4.312 ms  A  has written to disk  sends Added {"count":2} to B (at 4.492)
      4.982 ms  A  receives Add from B
      5.000 ms  B  timer "ask"  sends Add to A (at 5.761)  sets "ask" for 6.000
      5.761 ms  A  receives Add from B
      5.857 ms  A  has written to disk  sends Added {"count":3} to B (at 6.582)
      6.000 ms  A  crashes
      6.000 ms  B  timer "ask"  sends Add to A (to-crashed 6.916)  sets "ask" for 7.000
      7.000 ms  A  restarts
      7.000 ms  B  timer "ask"  sends Add to A (at 7.436)  sets "ask" for 8.000
      7.436 ms  A  receives Add from B
      7.975 ms  A  has written to disk  sends Added {"count":5} to B (at 8.705)
      8.000 ms  B  timer "ask"  sends Add to A (at 8.479)  sets "ask" for 9.000
      8.479 ms  A  receives Add from B
      9.000 ms  B  timer "ask"  sends Add to A (pending 9.381)  sets "ask" for 10.000"
    `);
  });

  it("S1 a paused node continues after a sync when its pause ends", () => {
    const late = simulate(counter("late"), {
      nodes: 2,
      model: systemModel({
        timing: asynchronous(),
        links: links({ latency: constant({ ms: 1 }) }),
        storage: durable({ write: { afterMs: 1 } }),
      }),
      faults: [pause("A", { atMs: 2.5, forMs: 10 })], // B's first request came at 2 ms
      until: { timeMs: 14 },
    });
    const [first] = executionOf(late).envelopes.filter(({ from }) => from === 0);
    expect(first!.sentAt).toBe(12_500);
  });

  it("F6 a short pause does not end a longer one", () => {
    const paused = simulate(counter("never"), {
      nodes: 2,
      model: systemModel({ timing: asynchronous(), links: links({ latency: constant({ ms: 1 }) }) }),
      faults: [pause("A", { atMs: 0.5, forMs: 10 }), pause("A", { atMs: 3, forMs: 1 })],
      until: { timeMs: 12 },
    });
    expect(executionOf(paused).envelopes.find(({ from }) => from === 0).sentAt).toBe(10_500);
  });

  it("S2 acknowledging before the write is on disk violates a property, acknowledging after it never does", () => {
    expect(violated("early", durable(slow))).toEqual(new Set(["what was acknowledged is not forgotten"]));
    expect(violated("late", durable(slow))).toEqual(new Set());
  });

  it("S3 a crash leaves any snapshot from the last synced one to the latest", () => {
    const left = (disk: "any" | "synced" | "latest") =>
      new Set(
        seeds.map((seed) => {
          const { trace } = run("never", durable(slow), seed, disk);
          const at = Array.from({ length: trace.length }, (_, i) => i).find(
            (i) => trace.happening(i) === "restart",
          )!;
          return (trace.events.state[at] as State).count;
        }),
      );
    expect(left("synced")).toEqual(new Set([0])); // only the first state was synced
    expect(Math.min(...left("latest"))).toBeGreaterThan(1);
    expect(left("any").size).toBeGreaterThan(3);
  });

  it("S4 a node with amnesia forgets everything", () => {
    expect(violated("late", amnesic)).toEqual(new Set(["what was acknowledged is not forgotten"]));
  });

  it("S5 a torn write mixes two adjacent snapshots, field by field", () => {
    expect(violated("late", torn(slow)).has("a write is whole")).toBe(true);
    expect(violated("late", durable(slow)).has("a write is whole")).toBe(false);
  });

  /** The count on A's disk after a crash at 6.5 ms. Requests arrive after 1, 2, 3, ... ms and are written immediately. */
  const keptOf = (lie: { atMs: number; forMs?: number }, disk: "any" | "synced" | "latest", seed = 1) => {
    const { trace } = simulate(counter("late"), {
      nodes: 2,
      model: systemModel({
        timing: synchronous({ deltaMs: 1 }),
        failures: crashRecovery({ f: 1 }),
        links: links({ latency: constant({ ms: 0.1 }) }),
      }),
      faults: [
        lieAboutSync("A", { ...lie, outsideModel: true }),
        crash("A", { atMs: 6.5, disk }),
        restart("A", { atMs: 7 }),
      ],
      seed,
      until: { timeMs: 7 },
    });
    const at = Array.from({ length: trace.length }, (_, i) => i).find(
      (i) => trace.happening(i) === "restart",
    );
    return (trace.events.state[at!] as State).count;
  };

  it("S6 a crash of a lying disk leaves the last honest sync or any later write", () => {
    expect(keptOf({ atMs: 3.5 }, "synced")).toBe(3);
    expect(keptOf({ atMs: 3.5 }, "latest")).toBe(6);
    const left = new Set(Array.from({ length: 40 }, (_, seed) => keptOf({ atMs: 3.5 }, "any", seed)));
    expect([...left].sort()).toEqual([3, 4, 5, 6]);
  });

  it("S6 the next honest sync makes everything before it durable", () => {
    expect(keptOf({ atMs: 1.5, forMs: 3 }, "synced")).toBe(6);
    expect(keptOf({ atMs: 1.5, forMs: 5 }, "synced")).toBe(1);
  });

  it("S7 writes that were in progress when the disk was damaged make no later snapshot durable", () => {
    const { trace } = simulate(counter("late"), {
      nodes: 2,
      model: systemModel({
        timing: synchronous({ deltaMs: 1 }),
        failures: crashRecovery({ f: 1 }),
        links: links({ latency: constant({ ms: 0.1 }) }),
        storage: durable({ write: { afterMs: 3 }, corruptible: ["twin"] }),
      }),
      faults: [
        corruptDisk("A", { atMs: 3.5, field: "twin" }), // three writes are in progress, and two complete before the crash
        crash("A", { atMs: 8, disk: "synced" }),
        restart("A", { atMs: 8.5 }),
      ],
      until: { timeMs: 8.5 },
    });
    expect(trace.events.state[trace.length - 1]).toEqual({ count: 3, twin: null, acknowledged: 0 });
  });
});

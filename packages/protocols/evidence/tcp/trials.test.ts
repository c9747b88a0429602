import { covered, deep } from "@lightcone/config/covered";
import {
  constant,
  crash,
  crashRecovery,
  drop,
  durable,
  links,
  type MessageContext,
  restart,
  type Run,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { between } from "../../src/tcp/scenarios.ts";
import { segmentOf } from "../../src/tcp/segment.ts";
import type { State } from "../../src/tcp/state.ts";
import { tcp } from "../../src/tcp/tcp.ts";
import { trials } from "./trials.ts";

it("TCP keeps its properties in random trials", () => {
  const count = deep(25, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

const last = (run: Run<State>) => run.worldAt(run.metrics.events - 1).nodes.map(({ state }) => state!);

describe("faults that random trials found", () => {
  it("a slow disk does not make a user close its connection", () => {
    const waits = { bytes: 0, opens: "actively", closes: "never" } as const;
    const run = between(
      { users: { A: waits, B: waits } },
      {
        model: systemModel({
          timing: synchronous({ deltaMs: 1 }),
          links: links({ latency: constant({ ms: 1 }) }),
          storage: durable({ write: { betweenMs: [1, 30] } }),
        }),
        seed: 2,
      },
    );
    expect(last(run).map(({ phase }) => phase)).toEqual(["ESTABLISHED", "ESTABLISHED"]);
  });

  it("two ends that probe each other's windows at the same time do not refuse acknowledgments forever", () => {
    const writes = { bytes: 3_000, reads: { bytes: 1_000, everyMs: 5_000 } };
    const run = between(
      { users: { A: writes, B: writes }, bufferBytes: 1_000 },
      { until: { timeMs: 1_000_000, events: 5_000 } },
    );
    expect(last(run)).toMatchObject([
      { ended: "closed", delivered: [["B1", 0, 3_000]] },
      { ended: "closed", delivered: [["A1", 0, 3_000]] },
    ]);
    expect(run.metrics.sent).toBeLessThan(60);
  });

  it("two ends that have filled each other's windows accept each other's acknowledgments", () => {
    const writes = { bytes: 4_000 };
    const run = between(
      { users: { A: writes, B: writes }, bufferBytes: 4_000 },
      {
        faults: [drop("A", "B", { nth: 2 }), drop("B", "A", { nth: 2 })],
        until: { timeMs: 1_000_000, events: 5_000 },
      },
    );
    expect(last(run).map(({ ended }) => ended)).toEqual(["closed", "closed"]);
    expect(run.metrics.sent).toBeLessThan(40);
  });
});

describe("RFC 9293, §3.10.7.4", () => {
  it("a listener ignores a client that disappears before the connection is open, and serves the next one", () => {
    const run = between(
      { mslMs: 1_000 },
      {
        model: systemModel({
          timing: synchronous({ deltaMs: 50 }),
          failures: crashRecovery({ f: 1 }),
          links: links({ latency: constant({ ms: 50 }) }),
        }),
        faults: [crash("A", { atMs: 60 }), restart("A", { atMs: 300_000 })],
      },
    );
    expect(last(run)[1]).toMatchObject({ ended: "closed", delivered: [["A2", 0, 3_000]] });
  });

  it("text after the peer's FIN is ignored", () => {
    const run = between({ users: { B: { closes: "never" } } });
    const closing = last(run)[1]!;
    expect(closing.phase).toBe("CLOSE-WAIT");
    const old = segmentOf({
      type: "ACK",
      seq: closing.receive.nxt,
      ack: closing.send.una,
      data: ["A0", 0, 10],
      window: 1_000,
    });
    const context = { self: "B", from: "A", peers: ["A"], cluster: ["A", "B"], clock: 0 } as unknown;
    const [after] = tcp({ users: { B: { closes: "never" } } }).onMessage.ACK(
      closing,
      old as typeof old & { type: "ACK" },
      context as MessageContext,
    );
    expect(after.delivered).toEqual([["A1", 0, 3_000]]);
  });
});

it("two ends that refuse each other's acknowledgments do not answer them forever", () => {
  expect(firstFailure(trials, { from: 891, count: 1 })).toBeNull();
  covered({ seeds: 1 });
});

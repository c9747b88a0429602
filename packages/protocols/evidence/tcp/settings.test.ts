import { crash, drop, type Fault, partition, restart, type Run } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { between, deliveredAtMs, type State, withMinimumTimeout } from "../../src/tcp/index.ts";
import { steady } from "../../src/tcp/scenarios.ts";

const keepAlive = { idleMs: 10_000, intervalMs: 2_000, probes: 3 };
const user = { bytes: 1_000, closes: "never", keepAlive } as const;
const idle = (...faults: Fault[]) => between({ users: { A: user } }, { faults, until: { timeMs: 300_000 } });

function endOf(run: Run<State>) {
  const { timeMs, nodes } = run.worldAt(run.metrics.events - 1);
  expect(run.violations).toEqual([]);
  return { timeMs: Math.round(timeMs), ended: nodes[0]!.state!.ended, delivered: nodes[1]!.state?.delivered };
}

describe("keep-alive", () => {
  it("is off by default", () => {
    const run = between({ users: { A: { closes: "never" } } }, { faults: [crash("B", { atMs: 1_000 })] });
    expect(endOf(run).ended).toBeNull();
  });

  it("keeps a healthy connection, and delivers no probe to the user", () => {
    const run = between({ users: { A: user, B: user } }, { until: { timeMs: 100_000 } });
    expect(run.metrics.sent).toBeGreaterThan(18);
    expect(endOf(run)).toMatchObject({ ended: null, delivered: [["A1", 0, 1_000]] });
  });

  it("gives up after the idle time and one interval for each probe", () => {
    expect(endOf(idle(crash("B", { atMs: 1_000 })))).toMatchObject({ ended: "timed out", timeMs: 16_200 });
  });

  it("is sure to survive only an outage shorter than interval × (probes − 1)", () => {
    const after = (forMs: number) => endOf(idle(partition({ isolate: "B" }, { atMs: 10_150, forMs }))).ended;
    expect([3_900, 4_200].map(after)).toEqual([null, "timed out"]);
  });

  it("counts only probes in a row", () => {
    const outages = [10_000, 24_000].map((atMs) => partition({ isolate: "B" }, { atMs, forMs: 3_000 }));
    const run = idle(...outages);
    expect(run.metrics.lost).toBe(4);
    expect(endOf(run).ended).toBeNull();
  });

  it("gets a reset from a peer that has restarted", () => {
    expect(endOf(idle(crash("B", { atMs: 1_000 }), restart("B", { atMs: 2_000 }))).ended).toBe("reset");
  });

  it("leaves unacknowledged data to the retransmission timer", () => {
    const { ended, timeMs } = endOf(idle(crash("B", { atMs: 120 })));
    expect(ended).toBe("timed out");
    expect(timeMs).toBeGreaterThan(180_000);
  });
});

describe("the minimum retransmission timeout", () => {
  const arrival = (rules = {}) => {
    const path = { model: steady(1), faults: [drop("A", "B", { nth: 2 })] };
    return Math.round(
      deliveredAtMs(between({ users: { A: { bytes: 1_000, closes: "never" } } }, path, rules), 1_000)!,
    );
  };

  it("decides how long a lost last segment waits, unless the estimate is larger", () => {
    expect([arrival(), arrival(withMinimumTimeout(200)), arrival(withMinimumTimeout(1))]).toEqual([
      1_003, 203, 9,
    ]);
  });

  it("must be positive", () => {
    expect(() => withMinimumTimeout(-1)).toThrow(/minimumMs/);
  });
});

import { covered, deep } from "@lightcone/config/covered";
import {
  crash,
  crashStop,
  mean,
  partiallySynchronous,
  simulate,
  storyOf,
  sweep,
  synchronous,
  systemModel,
  unknownBounds,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { classesOf, heartbeat, mistakesIn, suspicionsOf } from "../../src/failure-detectors/index.ts";

const failures = crashStop({ f: 1 });

describe("heartbeat", () => {
  const run = simulate(heartbeat({ periodMs: 50, firstTimeoutMs: 60 }), {
    nodes: 2,
    model: systemModel({ timing: synchronous({ deltaMs: 40 }), failures }),
    faults: [crash("B", { atMs: 210 })],
    seed: 5,
    until: { timeMs: 350 },
  });

  it("revokes a mistake, doubles the timeout, and detects the crash", () => {
    expect(storyOf(run)).toMatchInlineSnapshot(`
      "0.000 ms  A  starts  sends Heartbeat to B (at 31.628)  sets "beat" for 50.000  sets "silence B" for 60.000
      0.000 ms  B  starts  sends Heartbeat to A (at 2.218)  sets "beat" for 50.000  sets "silence A" for 60.000
      2.218 ms  A  receives Heartbeat from B  sets "silence B" for 62.218
      31.628 ms  B  receives Heartbeat from A  sets "silence A" for 91.628
      50.000 ms  A  timer "beat"  sends Heartbeat to B (at 79.447)  sets "beat" for 100.000
      50.000 ms  B  timer "beat"  sends Heartbeat to A (at 77.474)  sets "beat" for 100.000
      62.218 ms  A  timer "silence B"
      77.474 ms  A  receives Heartbeat from B  sets "silence B" for 197.474
      79.447 ms  B  receives Heartbeat from A  sets "silence A" for 139.447
      100.000 ms  A  timer "beat"  sends Heartbeat to B (at 131.017)  sets "beat" for 150.000
      100.000 ms  B  timer "beat"  sends Heartbeat to A (at 126.608)  sets "beat" for 150.000
      126.608 ms  A  receives Heartbeat from B  sets "silence B" for 246.608
      131.017 ms  B  receives Heartbeat from A  sets "silence A" for 191.017
      150.000 ms  A  timer "beat"  sends Heartbeat to B (at 183.983)  sets "beat" for 200.000
      150.000 ms  B  timer "beat"  sends Heartbeat to A (at 161.123)  sets "beat" for 200.000
      161.123 ms  A  receives Heartbeat from B  sets "silence B" for 281.123
      183.983 ms  B  receives Heartbeat from A  sets "silence A" for 243.983
      200.000 ms  A  timer "beat"  sends Heartbeat to B (to-crashed 212.078)  sets "beat" for 250.000
      200.000 ms  B  timer "beat"  sends Heartbeat to A (at 210.235)  sets "beat" for 250.000
      210.000 ms  B  crashes
      210.235 ms  A  receives Heartbeat from B  sets "silence B" for 330.235
      250.000 ms  A  timer "beat"  sends Heartbeat to B (to-crashed 257.302)  sets "beat" for 300.000
      300.000 ms  A  timer "beat"  sends Heartbeat to B (to-crashed 339.124)  sets "beat" for 350.000
      330.235 ms  A  timer "silence B"
      350.000 ms  A  timer "beat"  sends Heartbeat to B (pending 384.093)  sets "beat" for 400.000"
    `);
    expect(suspicionsOf(run).suspicions).toMatchInlineSnapshot(`
      [
        {
          "by": "A",
          "fromMs": 62.218,
          "of": "B",
          "toMs": 77.474,
        },
        {
          "by": "A",
          "fromMs": 330.235,
          "of": "B",
          "toMs": null,
        },
      ]
    `);
  });

  it("has the message flow that its README shows", () => {
    const flow = messageFlow(run, ({ suspected }) =>
      suspected.length > 0 ? `suspects ${suspected.join(", ")}` : null,
    );
    expect(readme(import.meta.url)).toContain(flow);
  });

  it("is eventually perfect under partial synchrony", () => {
    const count = deep(12, 500); // `trials.test.ts` has many more
    const byMs = 4_000;
    const { failed, reached, measures } = sweep(
      heartbeat(),
      {
        nodes: 4,
        model: systemModel({ timing: partiallySynchronous({ gstMs: 1_000, deltaMs: 60 }), failures }),
        until: { timeMs: 5_000 },
        trace: true,
      },
      {
        from: 1,
        count,
        vary: (seed) => ({ faults: [crash("B", { atMs: 500 + ((seed * 37) % 1_500) })] }),
        measure: (run) => {
          const found = classesOf(suspicionsOf(run), byMs);
          return { P: found.includes("P") ? 1 : 0, "◇P": found.includes("◇P") ? 1 : 0 };
        },
      },
    );
    expect(Object.values(failed).every(({ hits }) => hits === 0)).toBe(true);
    expect(Object.values(reached).every(({ hits }) => hits > 0)).toBe(true);
    expect(measures["◇P"]!.min).toBe(1);
    expect(mean(measures["P"]!)).toBeLessThan(0.5); // it makes mistakes before the network is stable
    covered({ seeds: count });
  });

  it(
    "makes no more mistakes than the doubling allows, and detects a crash within the learned timeout",
    { tags: "deep" },
    () => {
      const count = 1_000;
      const periodMs = 40;
      const firstTimeoutMs = 20;
      let isTight = false;
      for (let seed = 1; seed <= count; seed++) {
        const deltaMs = 1 + ((seed * 61) % 500);
        const crashedAtMs = 3_000;
        const run = simulate(heartbeat({ periodMs, firstTimeoutMs }), {
          nodes: 3,
          model: systemModel({ timing: unknownBounds({ deltaMs: [deltaMs, deltaMs] }), failures }),
          faults: [crash("C", { atMs: crashedAtMs })],
          seed,
          until: { timeMs: 6_000 },
        });
        const history = suspicionsOf(run);
        const allowed = Math.ceil(Math.log2((periodMs + deltaMs) / firstTimeoutMs));
        for (const by of ["A", "B"]) {
          for (const of of ["A", "B", "C"]) {
            const mistakes = mistakesIn(history).filter((m) => m.by === by && m.of === of).length;
            expect(mistakes, `seed ${seed}, delta ${deltaMs} ms`).toBeLessThanOrEqual(allowed);
            isTight ||= allowed > 1 && mistakes === allowed;
          }
          const found = history.suspicions.find((s) => s.by === by && s.of === "C" && s.toMs === null)!;
          const learnedMs = Math.max(firstTimeoutMs, 2 * (periodMs + deltaMs));
          expect(found.fromMs - crashedAtMs).toBeLessThanOrEqual(deltaMs + learnedMs);
        }
      }
      expect(isTight).toBe(true);
      covered({ seeds: count });
    },
  );
});

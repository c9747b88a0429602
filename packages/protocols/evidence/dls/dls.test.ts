import {
  authenticatedByzantine,
  crashStop,
  type Failures,
  inRounds,
  partiallySynchronous,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { algorithm1, algorithm2, decision, type Options, type State } from "../../src/dls/index.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { forger } from "./forger.ts";
import { fickle } from "./traitors.ts";

const gstMs = 400;
const roundMs = 100;
const model = (failures: Failures) =>
  systemModel({
    timing: partiallySynchronous({ gstMs, deltaMs: 50, beforeGst: "lost", of: "messages" }),
    failures,
  });

const said = ({ inner: { locks, decision } }: { readonly inner: State }) =>
  [
    ...(decision === null ? [] : [`has decided ${decision}`]),
    ...locks.map(({ value, phase }) => `locks ${value} since phase ${phase}`),
  ].join(", ");

describe("Algorithm 1", () => {
  const start = (untilMs: number) =>
    simulate(algorithm1({ inputs: [0, 1, 1], t: 1, gstMs, phases: 4 }), {
      nodes: 3,
      model: model(crashStop({ f: 1 })),
      seed: 24,
      until: { timeMs: untilMs },
    });

  it("releases a lock when it sees a newer one on another value", () => {
    const flow = messageFlow(start(1_600), said).split("\n");
    const notes = flow.filter((line) => line.includes("Note over")).map((line) => line.trim().slice(10));
    expect(notes.join("\n")).toMatchInlineSnapshot(`
      "A: locks 1 since phase 1
      A: locks 1 since phase 1, locks 0 since phase 2
      B: locks 0 since phase 2
      C: locks 0 since phase 2
      B: has decided 0, locks 0 since phase 2
      A: locks 0 since phase 2
      A: locks 0 since phase 3
      B: has decided 0, locks 0 since phase 3
      C: locks 0 since phase 3
      C: has decided 0, locks 0 since phase 3
      A: locks 0 since phase 4
      B: has decided 0, locks 0 since phase 4
      C: has decided 0, locks 0 since phase 4
      A: has decided 0, locks 0 since phase 4"
    `);
    expect(start(1_600).violations).toEqual([]);
    expect(readme(import.meta.url)).toContain(messageFlow(start(800), said));
  });
});

describe("a traitor among four", () => {
  const nodes = ["A", "B", "C", "D"];
  const options: Options = { inputs: [0, 1, 1, 0], t: 1, phases: 6 };

  it("signs only in its own name", () => {
    const run = simulate(algorithm2({ ...options, gstMs }), {
      nodes,
      model: model(authenticatedByzantine({ f: 1 })),
      byzantine: { A: inRounds(forger(options, fickle(1)), { roundMs }) },
    });
    expect(run.forgeries).toEqual([]);
    const { nodes: last } = run.worldAt(run.metrics.events - 1);
    expect(last.slice(1).map(({ state }) => decision(state!))).toEqual([1, 1, 1]);
  });
});

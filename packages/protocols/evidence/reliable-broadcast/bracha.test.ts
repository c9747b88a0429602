import { covered } from "@lightcone/config/covered";
import { asynchronous, byzantine, delay, simulate, storyOf, systemModel } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import {
  anyScript,
  bracha,
  brachaBroadcast,
  type Script,
  speaker,
  twoFaced,
} from "../../src/reliable-broadcast/index.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { brachaMutants } from "./mutants.ts";

const model = systemModel({ timing: asynchronous(), failures: byzantine({ f: 1 }) });
const day = { timeMs: 24 * 3_600_000 };
const options = { f: 1, value: 1 };

const play = (script: Script, protocol = brachaBroadcast(options)) =>
  simulate(protocol, {
    nodes: 4,
    model,
    byzantine: { A: speaker(script) },
    // Every message takes about 10 ms, which makes the story easy to follow.
    faults: ["A", "B", "C", "D"].flatMap((from) =>
      ["A", "B", "C", "D"].flatMap((to) =>
        [1, 2, 3].map((nth) => delay(from, to, { nth, forMs: 10 + 0.001 * nth })),
      ),
    ),
    until: { timeMs: 500 },
    seed: 1,
  });
const deliveries = ({ delivered }: bracha.State) => (delivered === null ? null : `delivers ${delivered}`);

describe("Bracha's broadcast", () => {
  it("delivers at most one of two values: with two echoes against one, neither gets the three it needs", () => {
    const run = play(twoFaced({ 1: ["B", "C"], 2: ["D"] }, ["Initial"]));
    expect(run.violations).toEqual([]);
    expect(
      run
        .worldAt(run.metrics.events - 1)
        .nodes.slice(1)
        .map(({ state }) => state!.delivered),
    ).toEqual([null, null, null]);
    expect(storyOf(run)).toMatchInlineSnapshot(`
      "0.000 ms  A  starts  sends Initial {"value":1} to B (at 10.001)  sends Initial {"value":1} to C (at 10.001)  sends Initial {"value":2} to D (at 10.001)
      0.000 ms  B  starts
      0.000 ms  C  starts
      0.000 ms  D  starts
      10.001 ms  B  receives Initial {"value":1} from A  sends Echo {"value":1} to A (at 20.002)  sends Echo {"value":1} to C (at 20.002)  sends Echo {"value":1} to D (at 20.002)
      10.001 ms  C  receives Initial {"value":1} from A  sends Echo {"value":1} to A (at 20.002)  sends Echo {"value":1} to B (at 20.002)  sends Echo {"value":1} to D (at 20.002)
      10.001 ms  D  receives Initial {"value":2} from A  sends Echo {"value":2} to A (at 20.002)  sends Echo {"value":2} to B (at 20.002)  sends Echo {"value":2} to C (at 20.002)
      20.002 ms  A  receives Echo {"value":1} from B
      20.002 ms  A  receives Echo {"value":1} from C
      20.002 ms  A  receives Echo {"value":2} from D
      20.002 ms  B  receives Echo {"value":1} from C
      20.002 ms  B  receives Echo {"value":2} from D
      20.002 ms  C  receives Echo {"value":1} from B
      20.002 ms  C  receives Echo {"value":2} from D
      20.002 ms  D  receives Echo {"value":1} from B
      20.002 ms  D  receives Echo {"value":1} from C"
    `);
  });

  it("delivers at all correct nodes if at one: D joins the nodes that are ready", () => {
    const run = play([
      ...twoFaced({ 1: ["B", "C"], 2: ["D"] }, ["Initial"]),
      ...twoFaced({ 1: ["B", "C"] }, ["Echo", "Ready"]),
    ]);
    expect(run.violations).toEqual([]);
    expect(run.unreached).toEqual([]);
    expect(readme(import.meta.url)).toContain(messageFlow(run, deliveries));
  });

  it("never delivers with n = 3f: two correct nodes need the traitor's echo", () => {
    const run = simulate(brachaBroadcast(options), {
      nodes: 3,
      model,
      byzantine: { C: speaker([]) },
      until: day,
    });
    expect(run.violations.map(({ property }) => property)).toEqual([bracha.validity]);
  });
});

describe("random traitors", () => {
  const asSender = (seed: number) => ({
    byzantine: { A: speaker(anyScript(seed, ["B", "C", "D"], [1, 2])) },
  });
  const asListener = (seed: number) => ({
    byzantine: { D: speaker(anyScript(seed, ["A", "B", "C"], [1, 2])) },
  });
  it.each(Object.entries(brachaMutants(options)))("catch a node that %s", (_, { protocol, killedBy }) => {
    let tried = 0;
    const isKilled = Array.from({ length: 200 }, (_, i) => i + 1).some((seed) =>
      [asSender, asListener].some((vary) => {
        tried++;
        const run = simulate(protocol, { nodes: 4, model, until: day, seed, trace: false, ...vary(seed) });
        return run.violations.some(({ property }) => property === killedBy);
      }),
    );
    expect(isKilled).toBe(true);
    covered({ seeds: tried });
  });
});

/** The runs that catch the mutants which an exploration without time cannot. */
import { drop, links, type Run, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { steady } from "../../src/tcp/scenarios.ts";
import type { Rules, State } from "../../src/tcp/state.ts";
import { standard, tcp } from "../../src/tcp/tcp.ts";

export const realRoundTrips = "what is measured is a round trip";

/** The first SYN is lost, so the acknowledgment belongs to the second one, sent a second later. */
export function lostSyn(rules: Partial<Rules> = {}): Run<State> {
  const latencyMs = 50;
  const protocol = tcp({}, { ...standard, ...rules });
  const isReal = ({ srttMs }: State["trips"]) => srttMs === null || Math.abs(srttMs - 2 * latencyMs) < 1;
  return simulate(
    {
      ...protocol,
      always: {
        ...protocol.always,
        [realRoundTrips]: (nodes) => nodes.every(({ state }) => isReal(state.trips)),
      },
    },
    {
      nodes: 2,
      model: steady(latencyMs),
      faults: [drop("A", "B", { nth: 1 })],
      until: { timeMs: 1_000_000 },
    },
  );
}

/** A network that loses, duplicates, reorders and damages segments. TCP must detect the damage. */
export const roughPath = (seed: number, rules: Partial<Rules> = {}): Run<State> =>
  simulate(
    tcp(
      {
        users: {
          A: { bytes: 12_000, connections: 2 },
          B: { bytes: 5_000, connections: 2, reads: { bytes: 1_500, everyMs: 300 } },
        },
        bufferBytes: 5_000,
      },
      { ...standard, ...rules },
    ),
    {
      nodes: 2,
      model: systemModel({
        timing: synchronous({ deltaMs: 50 }),
        links: links({ loss: 0.1, duplication: 0.1, corruption: 0.05, checksum: false }),
      }),
      seed,
      until: { timeMs: 1_000_000 },
    },
  );

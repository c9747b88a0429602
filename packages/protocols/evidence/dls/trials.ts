/**
 * Random trials of the three algorithms on the simulator: some nodes pause, some crash or lie, and all correct ones
 * decide.
 */
import { inRounds, type Protocol, type RoundMessage, type RoundState } from "@lightcone/simulation";
import { algorithm1 } from "../../src/dls/algorithm-1.ts";
import { algorithm2, algorithm2Rounds } from "../../src/dls/algorithm-2.ts";
import { algorithm3, algorithm3Rounds } from "../../src/dls/algorithm-3.ts";
import type { Value } from "../../src/dls/consensus.ts";
import { boundOf, stableFrom, type Timed } from "../../src/dls/phases.ts";
import type { Declaration, Setting } from "../trials/declaration.ts";
import type { Draws } from "../trials/draws.ts";
import { minority } from "../trials/setting.ts";
import { forger } from "./forger.ts";
import { fickle, traitor, twoFaced } from "./traitors.ts";

type State = RoundState<unknown, unknown>;
type Message = RoundMessage<unknown>;
type Made = Protocol<State, Message, "round">;

const rounds =
  "all nodes number the rounds alike (§3.1); we left out the clocks from which the paper builds rounds (§5)";

const common = {
  excludes: {
    restarts: "a node that halts does not come back (Dwork, Lynch & Stockmeyer 1988, §2.2)",
    "lost messages":
      "after GST no message is lost (§3.1); before it, one that is late for its round counts as lost",
    "no bound on time": "after GST all messages arrive in their round (§3.1)",
    "clocks that drift": rounds,
    "clocks that jump": rounds,
  },
  steps: 100,
  // A run ends after the last phase.
  answersWithinMs: ({ roundTripMs }: Setting) => 100_000 * roundTripMs,
};

/** Two or three phases before the network is stable, and then as many as the bound allows. */
function drawn(
  draws: Draws,
  { nodes, roundTripMs, calmAtMs }: Setting,
  t: number,
  roundsInPhase: number,
): Timed {
  const roundMs = Math.ceil(Math.max(roundTripMs, calmAtMs / draws.whole(1, 2 * roundsInPhase)));
  const last = stableFrom(calmAtMs, roundMs) + boundOf(roundsInPhase, nodes.length);
  return {
    inputs: nodes.map((): Value => (draws.chance(0.5) ? 1 : 0)),
    t,
    phases: Math.ceil(last / roundsInPhase),
    roundMs,
    byClock: true,
    gstMs: calmAtMs,
  };
}

export const crashTrials: Declaration<Timed, State, Message, "round"> = {
  ...common,
  name: "Algorithm 1",
  sizes: [1, 2, 3, 5],
  options: (draws, setting) => drawn(draws, setting, minority(setting.nodes.length), 4),
  protocol: (options) => algorithm1(options) as unknown as Made,
};

const thirdOf = (nodes: number): number => Math.floor((nodes - 1) / 3);

type Lying = Timed & { readonly hasSignatures: boolean };

const lyingTrials = (hasSignatures: boolean): Declaration<Lying, State, Message, "round"> => ({
  ...common,
  name: hasSignatures ? "Algorithm 2" : "Algorithm 3",
  sizes: [1, 3, 4],
  mayBeDown: thirdOf,
  options: (draws, setting) => ({
    ...drawn(draws, setting, thirdOf(setting.nodes.length), hasSignatures ? 4 : 6),
    hasSignatures,
  }),
  protocol: ({ hasSignatures: _, ...options }) =>
    (hasSignatures ? algorithm2(options) : algorithm3(options)) as unknown as Made,
  liars: {
    signatures: hasSignatures,
    draw(
      draws,
      { nodes },
      { roundMs = 100, byClock: _clock, gstMs: _gst, hasSignatures: _signs, ...options },
    ) {
      const seed = draws.whole(1, 1_000_000);
      const face = draws.chance(0.5) ? fickle(seed) : twoFaced(draws.someOf(nodes));
      const timed = { roundMs, byClock: true };
      const lie = () => {
        if (!hasSignatures) return inRounds(traitor(algorithm3Rounds, options, face), timed);
        if (draws.chance(0.5)) return inRounds(forger(options, face), timed);
        return inRounds(traitor(algorithm2Rounds, options, face), timed);
      };
      const liars = draws.chance(0.2) ? [] : draws.someOf(nodes).slice(0, options.t);
      return Object.fromEntries(liars.map((node) => [node, lie()]));
    },
  },
});

export const signedTrials = lyingTrials(true);
export const unsignedTrials = lyingTrials(false);

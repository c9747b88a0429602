/** Random trials of OM(m): up to m generals crash in the middle of sending, or lie. */
import type { RoundMessage, RoundState } from "@lightcone/simulation";
import {
  type Content,
  oralMessages,
  type Options,
  type State,
} from "../../src/oral-messages/oral-messages.ts";
import { liar, silent, traitor, twoFaced } from "../../src/oral-messages/traitors.ts";
import type { Declaration } from "../trials/declaration.ts";
import { fewFail, roundMsFor } from "../trials/lock-step.ts";
import { fickle } from "./traitors.ts";

const synchrony =
  "the absence of a message can be detected (Lamport, Shostak & Pease 1982, §3, A3), which takes a longest delay (§6)";
const delivery = "every message that is sent is delivered correctly (the same, assumption A1)";

const excludes = {
  "late messages": synchrony,
  "no bound on time": synchrony,
  "lost messages": delivery,
};

const thirdOf = (nodes: number): number => Math.floor((nodes - 1) / 3);

export const trials: Declaration<Options, RoundState<State, Content>, RoundMessage<Content>, "round"> = {
  name: "Oral messages",
  sizes: [1, 3, 4, 5, 7],
  mayBeDown: thirdOf,
  excludes: { ...excludes, restarts: "the other trials have them" },
  steps: 20,
  options(draws, setting) {
    const { nodes } = setting;
    const m = thirdOf(nodes.length);
    return {
      m,
      order: draws.oneOf(["attack", "retreat"]),
      commander: draws.oneOf(nodes),
      roundMs: roundMsFor(setting, m + 1),
    };
  },
  protocol: oralMessages,
  liars: {
    signatures: false,
    draw(draws, { nodes }, options) {
      const traitors = draws.chance(0.2) ? [] : draws.someOf(nodes).slice(0, options.m);
      const lies = () => [fickle(draws.whole(1, 1_000_000)), liar, silent, twoFaced(draws.someOf(nodes))];
      return Object.fromEntries(traitors.map((node) => [node, traitor(options, draws.oneOf(lies()))]));
    },
  },
  answersWithinMs: ({ roundTripMs }) => 400 * roundTripMs,
};

/** Generals that crash and restart count as traitors. */
export const restartTrials: typeof trials = {
  ...trials,
  name: "Oral messages, with restarts,",
  sizes: [4],
  spares: { nodes: ["A", "B", "C"], source: fewFail },
  excludes,
};

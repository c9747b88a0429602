/**
 * Two Generals: A orders an attack at dawn, and every message may be lost. There are two remedies, and neither suffices: k
 * messengers carry each message, and each message is acknowledged, up to a given number of letters. The problem comes from
 * Akkoyunlu, Ekanadham & Huber (SOSP 1975), its name from Gray (1978). Halpern & Moses, JACM 37(3), 1990, prove with common
 * knowledge that no protocol solves it.
 * Left out: generals that give up, and randomized decisions (see random-attack.ts).
 */
import { defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly, noCrashes, noLoss } from "../shared/assumptions.ts";
import { delayWithin } from "../shared/timing-assumptions.ts";

/** Message 1 is the order, message 2 its acknowledgement, message 3 the acknowledgement of that one, and so on. */
export type Message = { readonly type: "Letter"; readonly number: number };

export type State = {
  readonly heard: number; //                                      the highest letter received, 0 for none
  readonly decision: "none yet" | "attack" | "stay"; //           made at dawn, final
};

/** The number of messengers for each letter, the maximum number of letters, and the time of dawn. */
export type Options = { readonly messengers: number; readonly letters: number; readonly dawnMs: number };

export const agreement = "agreement: both attack or neither does";
export const validity = "validity: nobody attacks who has not heard of the order";

const { send, setTimer } = effects<Message, "dawn">();

/** A writes the odd letters of the chain, B the even ones; A is the first node of the cluster. */
const writes = (number: number, self: NodeId, cluster: readonly NodeId[]) =>
  (number % 2 === 1) === (self === cluster[0]);

/**
 * The generals exchange a number of letters, and each decides at dawn whether to attack.
 *
 * @example
 * simulate(twoGenerals({ letters: 3, dawnMs: 100 }), {
 *   nodes: 2,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), links: lossy({ probability: 0 }) }),
 *   faults: [drop("A", "B", { nth: 2 })],
 * });
 */
export const twoGenerals = (options: Partial<Options> = {}) => {
  const {
    messengers = 1,
    letters = 2,
    dawnMs = 1_000,
  } = checkedOptions("twoGenerals", options, { messengers: "number", letters: "number", dawnMs: "number" });
  const write = (number: number, to: NodeId | undefined) =>
    to !== undefined && number <= letters
      ? Array.from({ length: messengers }, () => send(to, { type: "Letter", number }))
      : [];

  /** The last letter that this general can receive. The general attacks if it has received that one. */
  const lastToReceive = (self: NodeId, cluster: readonly NodeId[]) =>
    writes(letters, self, cluster) ? letters - 1 : letters;

  return defineProtocol<State, Message, "dawn">({
    name: "two generals",
    view: ({ heard, decision }) => ({
      "last letter received": heard || null,
      "at dawn": { decided: decision === "none yet" ? null : decision },
    }),
    label: ({ number }) => (number === 1 ? "Attack at dawn" : `Got letter ${number - 1}`),
    assumes: { ...crashesOnly, ...noCrashes, ...noLoss, ...delayWithin(dawnMs / letters) },

    init({ self, peers, cluster }) {
      const state: State = { heard: 0, decision: "none yet" };
      const order = writes(1, self, cluster) ? write(1, peers[0]) : [];
      return [state, ...order, setTimer("dawn", { afterMs: dawnMs })];
    },

    onMessage: {
      Letter(state, { number }, { from }) {
        if (number <= state.heard) return [state]; // another messenger with the same letter
        return [{ ...state, heard: number }, ...write(number + 1, from)];
      },
    },

    onTimer: {
      dawn(state, { self, cluster }) {
        const decision = state.heard >= lastToReceive(self, cluster) ? "attack" : "stay";
        return [{ ...state, decision }];
      },
    },

    always: {
      [agreement]: (nodes) => {
        const decisions = nodes
          .map(({ state }) => state.decision)
          .filter((decision) => decision !== "none yet");
        return decisions.length < 2 || new Set(decisions).size === 1;
      },
      [validity]: (nodes) =>
        nodes.every(({ state }, place) => place === 0 || state.decision !== "attack" || state.heard > 0),
    },
    sometimes: { "both attack": (nodes) => nodes.every(({ state }) => state.decision === "attack") },
  });
};

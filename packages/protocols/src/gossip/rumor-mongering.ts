/**
 * Rumor mongering, in all variants of `interest.ts`. At first, one site knows a rumor. In every cycle, each site that
 * is interested in it ("finds it hot") pushes it to a random other site. With pull, each site asks a random other site,
 * which answers if it is interested. A site that tells the rumor to sites that already know it loses interest after a
 * while. So the rumor stops, and some sites may never hear it. With k = Infinity, sites never lose interest: a simple
 * epidemic.
 *
 * If no message is late and no site crashes, all contacts of a cycle are simultaneous, as in the paper's simulations.
 * Otherwise each site counts its own cycles. A site passes the rumor on from the cycle after it has heard it, and every
 * contact in the cycle in which it hears it counts as useful. A site that returns after a crash spreads the rumor
 * again if it is on its disk.
 * Paper: Demers, Greene, Hauser, Irish, Larson, Shenker, Sturgis, Swinehart & Terry, "Epidemic algorithms for
 * replicated database maintenance", PODC 1987, §1.4.
 * Left out: several rumors, anti-entropy as a backup, deletion (death certificates), connection limits, hunting,
 * minimization, and distance. Feedback that arrives after the end of its cycle is ignored.
 */
import {
  type Context,
  defineProtocol,
  effects,
  type Monitor,
  type NodeId,
  type NodeView,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { afterCycle, pushFeedbackCounter, type Variant } from "./interest.ts";
import { rumorMongeringOptions } from "./option-rules.ts";

export type Message =
  /** An update, either pushed or in answer to a pull request. `cycle` is the sender's, and the feedback repeats it. */
  | { readonly type: "Rumor"; readonly cycle: number }
  | { readonly type: "Request"; readonly cycle: number }
  | { readonly type: "Feedback"; readonly cycle: number; readonly wasNew: boolean };

export type State = {
  readonly cycle: number; //                    the current cycle since the site's last start, from 1
  readonly learnedIn: number | null; //         the cycle in which it heard the rumor; 0 if it knew it at its start
  readonly isHot: boolean; //                   whether it is interested, and spreads the rumor
  readonly counter: number;
  readonly useful: number; //                   contacts in this cycle with sites that did not know the rumor
  readonly useless: number; //                  contacts in this cycle with sites that did
  readonly sent: number; //                     updates sent so far
};

export type Timer = "cycle";

export type Options = {
  readonly variant: Variant;
  /** Long enough for three messages, or feedback comes too late. */
  readonly cycleMs: number;
  /** A site stops after this number of cycles. */
  readonly cycles: number;
  /** Whether a site says that the rumor is new only when it is on its disk. If not, it may forget it in a crash. */
  readonly waitsForDisk: boolean;
};

const { send, setTimer, choose, sync } = effects<Message, Timer>();

/** The share of sites that never heard the rumor: the paper's residue s. */
export const residue = (nodes: readonly NodeView<State>[]): number =>
  nodes.filter(({ state }) => state.learnedIn === null).length / nodes.length;

/** `onDisk` are the sites that have waited until the rumor was on their disk. */
const database: Monitor<State, { readonly onDisk: readonly NodeId[]; readonly isKept: boolean }> = {
  init: { onDisk: [], isKept: true },
  step({ onDisk }, { kind, node }, nodes) {
    const knows = nodes.some(({ id, state }) => id === node && state.learnedIn !== null);
    return {
      onDisk: kind === "sync" && !onDisk.includes(node) ? [...onDisk, node].sort() : onDisk,
      isKept: kind !== "restart" || knows || !onDisk.includes(node),
    };
  },
  holds: ({ isKept }) => isKept,
};

/**
 * A protocol in which sites pass a rumor on to random others until they lose interest.
 *
 * @example
 * simulate(rumorMongering({ cycles: 5 }), {
 *   nodes: 5,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 * });
 */
export const rumorMongering = (options: Partial<Options> = {}) => {
  const {
    variant = pushFeedbackCounter(2),
    cycleMs = 100,
    cycles = 40,
    waitsForDisk = false,
  } = checkedOptions("rumorMongering", options, rumorMongeringOptions);
  const start = (knows: boolean) => {
    const none = { counter: 0, useful: 0, useless: 0, sent: 0 };
    const state: State = { cycle: 0, learnedIn: knows ? 0 : null, isHot: knows, ...none };
    return [state, setTimer("cycle", { afterMs: cycleMs })] as const;
  };

  /** Starts a cycle. A rumor learned in the last cycle becomes hot. Interested sites push; with pull, all sites ask. */
  const begin = (state: State, { peers }: Context) => {
    const cycle = state.cycle + 1;
    const isHot = state.isHot || (state.learnedIn !== null && state.learnedIn === state.cycle && cycle > 1);
    const next = { ...state, cycle, isHot, useful: 0, useless: 0 };
    const makesContact = peers.length > 0 && (variant.mode === "pull" || isHot);
    const contacts = makesContact ? [choose("partner", peers)] : [];
    return [next, ...contacts, ...(cycle < cycles ? [setTimer("cycle", { afterMs: cycleMs })] : [])] as const;
  };

  const count = (state: State, wasNew: boolean): State =>
    wasNew ? { ...state, useful: state.useful + 1 } : { ...state, useless: state.useless + 1 };

  return defineProtocol<State, Message, Timer>({
    name: `rumor mongering (${variant.mode})`,
    assumes: benignFaults,

    init: ({ self, cluster }) => start(self === cluster[0]),
    durable: ({ learnedIn }) => learnedIn !== null,
    onRestart: start,

    onTimer: {
      cycle(state, context) {
        if (!state.isHot) return begin(state, context);
        const { counter, interest } = afterCycle(variant, state.counter, state.useful, state.useless);
        const updated = { ...state, counter, isHot: interest !== "lost" };
        if (interest !== "coin") return begin(updated, context);
        return [updated, choose("interest", ["kept", "lost"], [variant.k - 1, 1])];
      },
    },

    onChoice: {
      interest: (state, interest: "kept" | "lost", context) =>
        begin({ ...state, isHot: interest === "kept" }, context),
      partner: (state, partner: NodeId) =>
        variant.mode === "push"
          ? [{ ...state, sent: state.sent + 1 }, send(partner, { type: "Rumor", cycle: state.cycle })]
          : [state, send(partner, { type: "Request", cycle: state.cycle })],
    },

    onMessage: {
      Request: (state, _, { from }) =>
        state.isHot
          ? [{ ...state, sent: state.sent + 1 }, send(from, { type: "Rumor", cycle: state.cycle })]
          : [state],
      Rumor(state, { cycle }, { from }) {
        const now = Math.max(1, state.cycle); // what a site hears before its first cycle counts as heard in it
        const wasNew = state.learnedIn === null || state.learnedIn === now;
        const learned = { ...state, learnedIn: state.learnedIn ?? now };
        const feedback = send(from, { type: "Feedback", cycle, wasNew });
        return wasNew && waitsForDisk ? [learned, sync(), feedback] : [learned, feedback];
      },
      Feedback: (state, { cycle, wasNew }) => [cycle === state.cycle ? count(state, wasNew) : state],
    },

    always: {
      "only who knows the rumor spreads it": (nodes) =>
        nodes.every(({ state }) => !state.isHot || state.learnedIn !== null),
    },

    onStep: {
      "only who finds the rumor hot sends it": (before, _, after) =>
        after.sent <= before.sent || before.isHot || after.isHot,
      "what is known stays known": (before, { kind }, after) =>
        kind === "restart" || before.learnedIn === null || before.learnedIn === after.learnedIn,
      "whoever has lost interest gains it no more": (before, { kind }, after) =>
        kind === "restart" || before.isHot || !after.isHot || before.learnedIn === before.cycle,
    },

    monitors: { "a site that returns knows what was on its disk": database },

    sometimes: {
      "all know the rumor": (nodes) => residue(nodes) === 0,
      "a site has lost interest": (nodes) =>
        nodes.some(({ state }) => state.learnedIn !== null && state.learnedIn < state.cycle && !state.isHot),
    },
  });
};

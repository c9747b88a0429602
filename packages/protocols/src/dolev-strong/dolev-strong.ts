/**
 * Byzantine broadcast with signatures: in a synchronous system, all correct nodes agree on the transmitter's value
 * after f + 1 phases, for any f < n faulty nodes. Dolev & Strong, "Authenticated algorithms for Byzantine agreement",
 * SIAM J. Comput. 12(4), 1983. A value that arrives in phase k counts only with k signatures, the transmitter's first.
 * A value that arrives in the last phase has therefore passed a correct node, which has sent it to all others in time.
 * Left out: the relays that save messages in the paper, and cryptography: a signature is a value that only its signer
 * can create. A phase is a round of the simulator. A node that restarts counts as faulty.
 */
import { type Inbox, inRounds, type NodeId, type NodeView, type RoundAlgorithm } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { intactData, lifetimeFaultLimit, noLoss, signatures } from "../shared/assumptions.ts";
import { timelyRounds } from "../shared/timing-assumptions.ts";
import { faultyAfterCrash } from "../shared/faulty-after-crash.ts";
import { dolevStrongOptions } from "./option-rules.ts";

/** A value signed by the transmitter, then by each node that forwarded it. The last signer is outermost. */
export type Chain = { readonly by: NodeId; readonly value: number | Chain };

export type State = {
  readonly extracted: readonly number[]; //  the values that count, in order of arrival, two at most
  readonly fresh: readonly Chain[]; //       the chains that it will sign and forward in the next phase
  readonly decision: number | null; //       null until the last phase
};

export type Options = {
  /** The number of nodes that may be faulty. */
  readonly f: number;
  /** The value that the transmitter sends, if it is correct. */
  readonly value: number;
  readonly transmitter?: NodeId;
  /** Default: f + 1 phases. With fewer, agreement can fail. */
  readonly phases?: number;
  readonly phaseMs?: number;
};

/** The decision if the transmitter has sent no value or two values, and is therefore faulty. */
export const senderFault = 0;

/**
 * The value inside a chain, and its signers, the transmitter first.
 *
 * @example
 * opened({ by: "B", value: { by: "A", value: 7 } });
 */
export function opened(chain: Chain): { readonly value: number; readonly signers: readonly NodeId[] } {
  if (typeof chain.value === "number") return { value: chain.value, signers: [chain.by] };
  const { value, signers } = opened(chain.value);
  return { value, signers: [...signers, chain.by] };
}

/**
 * A chain counts in phase k if k different nodes have signed it, the transmitter first, and the receiver is not among
 * them.
 */
export function isProper(chain: Chain, phase: number, transmitter: NodeId, self: NodeId): boolean {
  const { signers } = opened(chain);
  const differ = new Set([...signers, self]).size === signers.length + 1;
  return differ && signers.length === phase && signers[0] === transmitter;
}

/** Adds new values. Two of them prove that the transmitter is faulty, so a node ignores a third one. */
function extract(state: State, inbox: Inbox<Chain>, counts: (chain: Chain) => boolean): State {
  let next: State = { ...state, fresh: [] };
  for (const { content: chain } of inbox) {
    const { value } = opened(chain);
    if (next.extracted.length === 2 || next.extracted.includes(value) || !counts(chain)) continue;
    next = { ...next, extracted: [...next.extracted, value], fresh: [...next.fresh, chain] };
  }
  return next;
}

export const agreement = "agreement: no two correct nodes decide differently";
export const validity = "validity: if the transmitter is correct, every correct node decides its value";

/** The algorithm alone. To see why signatures matter, replace the rule `isCounted`. */
export const dolevStrongRounds = (
  options: Options,
  isCounted: typeof isProper = isProper,
): RoundAlgorithm<State, Chain> => {
  const {
    f,
    value,
    transmitter = "A",
    phases = f + 1,
  } = checkedOptions("dolevStrongRounds", options, dolevStrongOptions);
  return {
    name: "Dolev-Strong",
    view: ({ inner }) => ({ "accepted values": inner.extracted, decision: { decided: inner.decision } }),
    label({ content }) {
      const { value, signers } = opened(content);
      return `${value} (${signers.join(", ")})`;
    },
    rounds: phases,

    init: ({ self }) => ({
      extracted: self === transmitter ? [value] : [],
      fresh: [],
      decision: null,
    }),

    send({ fresh }, phase, { self, peers, sign }) {
      const chains = phase === 1 && self === transmitter ? [sign(value)] : fresh.map((chain) => sign(chain));
      return chains.flatMap((chain) =>
        peers.filter((to) => !opened(chain).signers.includes(to)).map((to) => ({ to, content: chain })),
      );
    },

    receive(state, inbox, phase, { self }) {
      const next = extract(state, inbox, (chain) => isCounted(chain, phase, transmitter, self));
      if (phase < phases) return next;
      const [only, other] = next.extracted;
      return { ...next, decision: only === undefined || other !== undefined ? senderFault : only };
    },

    always: {
      [agreement]: (nodes) => new Set(decisionsOf(nodes)).size <= 1,
      [validity]: (nodes) =>
        !nodes.some(({ id, up }) => id === transmitter && up) ||
        decisionsOf(nodes).every((decision) => decision === value),
    },

    onStep: {
      "what was extracted stays so": (before, { kind }, after) =>
        kind === "restart" ||
        before.inner.extracted.every((value, place) => value === after.inner.extracted[place]),
    },

    sometimes: {
      "a node has caught the transmitter saying two things": (nodes) =>
        nodes.some(({ state }) => state.inner.extracted.length === 2),
      "a node knows a value that another does not": (nodes) =>
        new Set(nodes.map(({ state }) => state.inner.extracted.length)).size > 1,
    },
  };
};

const decisionsOf = (nodes: readonly NodeView<{ readonly inner: State }>[]): readonly number[] =>
  nodes.map(({ state }) => state.inner.decision).filter((decision) => decision !== null);

/**
 * The broadcast of Dolev and Strong, in f + 1 phases.
 *
 * @example
 * simulate(dolevStrong({ f: 1, value: 7 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: authenticatedByzantine({ f: 1 }) }),
 * });
 */
export const dolevStrong = (given: Options) => {
  const { phaseMs = 100, ...options } = checkedOptions("dolevStrong", given, dolevStrongOptions, [
    "f",
    "value",
  ]);
  const algorithm = dolevStrongRounds(options);
  const eventually = {
    "every correct node decides": {
      withinMs: (algorithm.rounds + 1) * phaseMs,
      holds: (nodes: readonly NodeView<{ readonly inner: State }>[]) =>
        nodes.every(({ up, state }) => !up || state.inner.decision !== null),
    },
  };
  const assumes = {
    ...intactData,
    ...noLoss,
    ...signatures,
    ...lifetimeFaultLimit(options.f),
    ...timelyRounds(phaseMs, algorithm.rounds),
  };
  return faultyAfterCrash(inRounds({ ...algorithm, eventually, assumes }, { roundMs: phaseMs }));
};

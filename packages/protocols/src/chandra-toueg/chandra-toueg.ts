/**
 * Consensus with a failure detector based on heartbeats — Chandra & Toueg, JACM 43(2), 1996, §6.2 (`rounds.ts`). The
 * detector is eventually perfect, and therefore also eventually strong (`../failure-detectors/heartbeat.ts`). A
 * majority of nodes must not crash. No two nodes decide differently, whatever the detector says. Once it no longer
 * suspects some correct node, all correct nodes decide.
 * Left out: a second instance. A node that has decided has told all others, and stops its heartbeats. As in the paper
 * (§2), channels lose no messages, and crashed nodes do not recover.
 */
import { type Context, defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { correctMajority, crashesOnly, noLoss } from "../shared/assumptions.ts";
import { type State as Detector, suspect, trust, trustAll } from "../failure-detectors/heartbeat.ts";
import { chandraTouegOptions } from "./option-rules.ts";
import { properties } from "./properties.ts";
import {
  advance,
  begin,
  decide,
  keep,
  type Message as ConsensusMessage,
  type Received,
  rules,
  type Rules,
  type State as ConsensusState,
  type Value,
} from "./rounds.ts";

export type Message = ConsensusMessage | { readonly type: "Heartbeat" };

export type State = ConsensusState & Detector;

export type Timer = "beat" | "silence";

export type Options = {
  /** The input of each node, in the order of the cluster. Further nodes get the last one. */
  readonly inputs: readonly Value[];
  readonly periodMs: number;
  readonly firstTimeoutMs: number;
  readonly rules: Rules;
};

const { broadcast, setTimer } = effects<Message, Timer>();

export const inputOf = (inputs: readonly Value[], { self, cluster }: Context): Value =>
  inputs[Math.min(cluster.indexOf(self), inputs.length - 1)]!;

/**
 * Consensus with a rotating coordinator and a failure detector that uses heartbeats.
 *
 * @example
 * simulate(chandraToueg({ inputs: ["x", "y", "z"] }), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 *   until: { timeMs: 150 },
 * });
 */
export const chandraToueg = (options: Partial<Options> = {}) => {
  const {
    inputs = [0, 1],
    periodMs = 100,
    firstTimeoutMs = 2 * periodMs,
    rules: ruleSet = rules,
  } = checkedOptions("chandraToueg", options, chandraTouegOptions);
  checkRules("chandraToueg", ruleSet, rules);
  const proceed = (state: State, context: Context) =>
    advance(state, (node) => state.suspected.includes(node), context, ruleSet);
  const receive = (state: State, received: Received, context: Context) =>
    proceed(keep(state, received), context);
  const watch = (state: State, peer: NodeId) =>
    setTimer("silence", { afterMs: state.timeoutMs[peer]! }, peer);
  const beat = (peers: readonly NodeId[]) => [
    ...broadcast(peers, { type: "Heartbeat" }),
    setTimer("beat", { afterMs: periodMs }),
  ];

  return defineProtocol<State, Message, Timer>({
    ...properties,
    name: "Chandra-Toueg consensus",
    assumes: { ...crashesOnly, ...noLoss, ...correctMajority },

    init(context) {
      const { peers } = context;
      const [consensus, ...sent] = begin(inputOf(inputs, context), context, ruleSet);
      const state = { ...consensus, ...trustAll(peers, firstTimeoutMs) };
      return [state, ...sent, ...beat(peers), ...peers.map((peer) => watch(state, peer))];
    },

    onTimer: {
      beat: (state, { peers }) => (state.decision === null ? [state, ...beat(peers)] : [state]),
      silence: (state, context) => proceed({ ...state, ...suspect(state, context.key) }, context),
    },

    onMessage: {
      Estimate: (state, message, context) => receive(state, { ...message, from: context.from }, context),
      Proposal: (state, message, context) => receive(state, { ...message, from: context.from }, context),
      Reply: (state, message, context) => receive(state, { ...message, from: context.from }, context),
      Decide: (state, { decision }, context) => decide(state, decision, context),
      Heartbeat(before, _, { from }) {
        const state = { ...before, ...trust(before, from) };
        return state.decision === null ? [state, watch(state, from)] : [state];
      },
    },
  });
};

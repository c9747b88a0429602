/**
 * The same consensus with an arbitrary detector: a node may stop waiting for its coordinator at any moment. This
 * includes every history of every detector, so a property that holds here holds with all of them. Whether the nodes
 * ever decide is another question. It is meant for explorations, which let the timer fire at every possible moment.
 */
import { type Context, defineProtocol, effects } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { correctMajority, crashesOnly, noLoss } from "../shared/assumptions.ts";
import { inputOf } from "./chandra-toueg.ts";
import { properties } from "./properties.ts";
import {
  advance,
  begin,
  coordinatorOf,
  decide,
  keep,
  type Message,
  type Received,
  rules,
  type Rules,
  type State,
  type Suspects,
  type Value,
} from "./rounds.ts";

export type Timer = "suspect";

export type Options = {
  readonly inputs: readonly Value[];
  /** In a simulation, the mean time until a node suspects its coordinator. */
  readonly whimMs: number;
  readonly rules: Rules;
};

const { setTimer } = effects<Message, Timer>();

const trusting: Suspects = () => false;

/**
 * The same consensus with a failure detector whose suspicions are arbitrary.
 *
 * @example
 * simulate(anyDetector({ inputs: [1, 0, 0], whimMs: 30 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous() }),
 *   until: { timeMs: 200 },
 * });
 */
export const anyDetector = (options: Partial<Options> = {}) => {
  const {
    inputs = [0, 1],
    whimMs = 100,
    rules: ruleSet = rules,
  } = checkedOptions("anyDetector", options, { inputs: "list", whimMs: "number", rules: "object" });
  checkRules("anyDetector", ruleSet, rules);
  const whim = setTimer("suspect", { exponentialMs: whimMs });
  const receive = (state: State, received: Received, context: Context) =>
    advance(keep(state, received), trusting, context, ruleSet);

  return defineProtocol<State, Message, Timer>({
    ...properties,
    name: "consensus over any detector",
    view: ({ round, estimate, decision }, { self, cluster }) => ({
      role:
        decision !== null
          ? `decided ${decision}`
          : coordinatorOf(round, cluster) === self
            ? "coordinator"
            : null,
      round,
      estimate,
      decision: { decided: decision },
    }),
    assumes: { ...crashesOnly, ...noLoss, ...correctMajority },

    init: (context) => [...begin(inputOf(inputs, context), context, ruleSet), whim],

    onTimer: {
      suspect(before, context) {
        if (before.waitsFor !== "proposal") return before.decision === null ? [before, whim] : [before];
        const coordinator = coordinatorOf(before.round, context.cluster);
        const [state, ...sent] = advance(before, (node) => node === coordinator, context, ruleSet);
        return [state, ...sent, whim];
      },
    },

    onMessage: {
      Estimate: (state, message, context) => receive(state, { ...message, from: context.from }, context),
      Proposal: (state, message, context) => receive(state, { ...message, from: context.from }, context),
      Reply: (state, message, context) => receive(state, { ...message, from: context.from }, context),
      Decide: (state, { decision }, context) => decide(state, decision, context),
    },
  });
};

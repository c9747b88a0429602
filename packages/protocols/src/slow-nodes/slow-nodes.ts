/**
 * Consensus with timely messages and slow nodes: any number of nodes may crash, or t of 2t + 1 may lie — Dwork, Lynch &
 * Stockmeyer, "Consensus in the presence of partial synchrony", JACM 35(2), 1988, §6. Announce, wait, look: a node that sends an
 * announcement to all and then waits for delta has received every message sent before the announcement. So if two nodes both
 * announce and then look, at least one sees the other, however slow they are.
 * Departs from the paper: there a node may decide if it received all messages of a round in that round; here, if no node has
 * announced a later phase. Left out: the proper sets of strong unanimity (Algorithm 6).
 */
import { type Context, defineProtocol, effects, type Step as StepOf } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { intactData, noLiars, noLoss, noRestarts, resilience, signatures } from "../shared/assumptions.ts";
import { deliveryWithin, driftWithin } from "../shared/timing-assumptions.ts";
import { slowNodesOptions } from "./option-rules.ts";
import {
  type Bit,
  bits,
  type Claim,
  type Decision,
  isProven,
  latest,
  type Lock,
  ownerOf,
  phaseOf,
  type Report,
  signers,
  together,
} from "./proofs.ts";
import { propertiesFor } from "./properties.ts";

export type Message =
  | { readonly type: "Tick"; readonly claims: readonly Claim[] }
  | { readonly type: "Report"; readonly report: Report; readonly lock: Lock | null }
  | { readonly type: "Lock"; readonly lock: Lock }
  | { readonly type: "Decide"; readonly decisions: readonly Decision[] };

export type State = {
  readonly input: Bit;
  readonly phase: number; //                     the current phase
  readonly claims: readonly Claim[]; //          signed claims that a later phase should begin
  readonly lock: Lock | null; //                 the latest one that it knows
  readonly reports: readonly Report[]; //        received as the owner of this phase or a later one
  readonly proposed: Bit | null; //              the value that it locked in this phase, if it owns the phase
  readonly decisions: readonly Decision[]; //    signed decisions that it knows
  readonly decision: Bit | null;
  readonly isOver: boolean; //                   whether enough nodes have decided and it has told all others
};

const timers = ["look for locks", "look for ticks", "claim"] as const;
export type Timer = (typeof timers)[number];

export type Options = {
  /** Each node's input, in the cluster's order. */
  readonly inputs: readonly Bit[];
  /** The maximum number of traitors among 2t + 1 nodes. With t = 0 any number of nodes may crash. */
  readonly t: number;
  /** Every message arrives within this time. */
  readonly deltaMs: number;
  /** Every clock runs fast or slow by at most this share. In the paper nodes count their steps instead. Default 0. */
  readonly rho?: number;
  readonly rules: Rules;
};

/** The rules that the proof depends on. Each mutant breaks one. */
export const rules = {
  /** At least one witness is correct and has told all others. */
  witnesses: (t: number): number => t + 1,
  /**
   * By then the announcement has arrived, and everything sent before it. The extra millisecond is for messages that take all of
   * delta.
   */
  waitForLocksMs: (deltaMs: number): number => deltaMs + 1,
  waitForTicksMs: (deltaMs: number): number => deltaMs + 1,
  /** Whether a node that begins a phase sends the claims for it to all others. */
  announces: true,
  /** The known lock that a node respects in reports and proposals. */
  respected: (lock: Lock | null): Lock | null => lock,
  isProven,
};
export type Rules = typeof rules;

/**
 * The maximum duration of a phase on any clock: the tick arrives, a wait, the reports arrive, a wait. The waits are longest on the
 * slowest clock.
 */
export const phaseMs = (deltaMs: number, rho = 0): number =>
  2 * (deltaMs + 1) * (1 + rho) * (1 + (1 + rho) / (1 - rho));

const { send, broadcast, setTimer, cancelTimer } = effects<Message, Timer>();
type Step = StepOf<State, Message, Timer>;

/** Broadcasts this node's own claim or decision, unless the step already broadcast a message with enough of them. */
const withOwnMessage = ([state, ...effects]: Step, message: Message, { peers }: Context): Step =>
  effects.length > 0 ? [state, ...effects] : [state, ...broadcast(peers, message)];

/**
 * The protocol. With t = 0 each node is its own witness; with t > 0 a new phase or a lock needs t + 1 witnesses.
 *
 * @example
 * simulate(slowNodes({ inputs: [0, 1, 1] }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   until: { timeMs: 300 },
 * });
 */
export function slowNodes(options: Partial<Options> = {}) {
  const {
    inputs = [0, 1, 1],
    t = 0,
    deltaMs = 20,
    rho = 0,
    rules: by = rules,
  } = checkedOptions("slowNodes", options, slowNodesOptions);
  checkRules("slowNodes", by, rules);
  const witnesses = by.witnesses(t);
  const lookForLocks = setTimer("look for locks", { afterMs: by.waitForLocksMs(deltaMs) * (1 + rho) });
  const lookForTicks = setTimer("look for ticks", { afterMs: by.waitForTicksMs(deltaMs) * (1 + rho) });
  const nextClaim = setTimer("claim", { afterMs: phaseMs(deltaMs, rho) });

  /** Begins the latest phase that enough nodes claim, and announces it by sending the claims to all others. */
  function tick(before: State, heard: readonly Claim[], context: Context): Step {
    const claims = together(before.claims, heard);
    const claimsOf = (phase: number) => claims.filter(({ value }) => value.begins === phase);
    const begun = claims
      .map(({ value }) => value.begins)
      .filter((phase) => signers(claimsOf(phase), context) >= witnesses);
    const phase = Math.max(before.phase, ...begun);
    if (phase === before.phase || before.isOver) return [{ ...before, claims }];
    const later = claims.filter(({ value }) => value.begins > phase);
    const announcement = by.announces
      ? broadcast(context.peers, { type: "Tick", claims: claimsOf(phase) })
      : [];
    return [{ ...before, phase, claims: later, proposed: null }, ...announcement, lookForLocks, nextClaim];
  }

  /** With enough reports, including its own, the owner locks the value of the latest lock, or its own input if there is none. */
  function propose(before: State, { self, peers, cluster, sign }: Context): Step {
    const { phase, isOver, proposed, input } = before;
    if (ownerOf(phase, { cluster }) !== self || proposed !== null || isOver) return [before];
    const reports = before.reports.filter((report) => report.value.phase === phase);
    const basis = by.respected(before.lock);
    const value = basis === null ? input : basis.value.value;
    const lock = sign({ phase, value, reports, basis });
    const hasLooked = reports.some((report) => report.by === self);
    if (!hasLooked || !by.isProven(lock, witnesses, { cluster })) return [before];
    return [{ ...before, lock, proposed: value }, ...broadcast(peers, { type: "Lock", lock }), lookForTicks];
  }

  /** Decides a value that enough nodes have decided, sends their decisions to all others, and stops. */
  function conclude(before: State, heard: readonly Decision[], context: Context): Step {
    const decisions = together(before.decisions, heard);
    const decidersOf = (bit: Bit) => decisions.filter(({ value }) => value.decided === bit);
    const decision = bits.find((bit) => signers(decidersOf(bit), context) >= witnesses);
    if (decision === undefined || before.isOver) return [{ ...before, decisions }];
    return [
      { ...before, decisions, decision, isOver: true },
      ...broadcast(context.peers, { type: "Decide", decisions: decidersOf(decision) }),
      ...timers.map((timer) => cancelTimer(timer)),
    ];
  }

  return defineProtocol<State, Message, Timer>({
    ...propertiesFor(inputs),
    name: "consensus among slow nodes",
    assumes: {
      ...intactData,
      ...noRestarts,
      ...noLoss,
      ...deliveryWithin(deltaMs),
      ...driftWithin(rho),
      ...(t === 0 ? noLiars : { ...signatures, ...resilience(t, 2) }),
    },

    init: ({ self, cluster }) => [
      {
        input: inputs[cluster.indexOf(self)] ?? inputs.at(-1)!,
        phase: 1,
        claims: [],
        lock: null,
        reports: [],
        proposed: null,
        decisions: [],
        decision: null,
        isOver: false,
      },
      lookForLocks,
      nextClaim,
    ],

    onTimer: {
      /**
       * The phase was announced, so a node that decides in an earlier phase either knows of this one, or sent its lock early
       * enough to be seen here.
       */
      "look for locks"(state, context) {
        const lock = by.respected(state.lock);
        const report = context.sign({ phase: state.phase, latest: phaseOf(lock) });
        const owner = ownerOf(state.phase, context);
        if (owner !== context.self) return [state, send(owner, { type: "Report", report, lock })];
        return propose({ ...state, reports: together(state.reports, [report]) }, context);
      },

      /** The lock has reached all nodes. If no later phase began before it did, every later phase respects it. */
      "look for ticks"(state, context) {
        if (state.proposed === null) return [state];
        const decision = context.sign({ decided: state.proposed });
        const step = conclude({ ...state, decision: state.proposed }, [decision], context);
        return withOwnMessage(step, { type: "Decide", decisions: [decision] }, context);
      },

      claim(state, context) {
        const claim = context.sign({ begins: state.phase + 1 });
        return withOwnMessage(tick(state, [claim], context), { type: "Tick", claims: [claim] }, context);
      },
    },

    onMessage: {
      Tick: (state, { claims }, context) => tick(state, claims, context),

      Report(state, { report, lock }, context) {
        const isSound = lock === null || by.isProven(lock, witnesses, context);
        const known = isSound ? latest(state.lock, lock) : state.lock;
        return propose({ ...state, lock: known, reports: together(state.reports, [report]) }, context);
      },

      Lock: (state, { lock }, context) => [
        by.isProven(lock, witnesses, context) ? { ...state, lock: latest(state.lock, lock) } : state,
      ],

      Decide: (state, { decisions }, context) => conclude(state, decisions, context),
    },
  });
}

/** The value that a node has decided, which never changes; null until then. */
export const decision = (state: State): Bit | null => state.decision;

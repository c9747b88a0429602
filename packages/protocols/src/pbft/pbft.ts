/**
 * PBFT: a replicated service that gives correct answers although f of its 3f + 1 replicas behave arbitrarily. Safety
 * does not depend on timing. Liveness requires that delays do not grow forever.
 * Paper: Castro and Liskov, "Practical Byzantine fault tolerance", OSDI 1999, §4; longer version in TOCS 20(4), 2002.
 * Left out: authenticators (MACs) instead of signatures, batches, tentative execution, reads that bypass the order,
 * digests instead of full replies, incremental checkpoints, and proactive recovery. A replica that has crashed counts as
 * faulty forever, unless the option `writesFirst` keeps its state on disk.
 * Departures: certificates contain the requests themselves, so replicas need not fetch them. Lost messages are sent
 * again only with the option `resendMs`. Messages for a later view or above the high watermark are kept, not dropped; a
 * faulty replica could therefore fill the memory of others, which the paper's watermarks prevent.
 */
import { type Context, defineProtocol, type MessageContext } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { atomicWrites, intactData, noRestarts, resilience, signatures } from "../shared/assumptions.ts";
import { andThen } from "../shared/and-then.ts";
import { register } from "../raft/register.ts";
import { install, receiveCheckpoint, sendState } from "./checkpoints.ts";
import { isExecuted, patience, resume } from "./execution.ts";
import { latest } from "./new-view.ts";
import { order, propose, receiveRequest, timeOf } from "./normal-case.ts";
import { pbftOptions } from "./option-rules.ts";
import { explain } from "./explain.ts";
import { properties } from "./properties.ts";
import { isWaiting, repeatMessages, sendStatus, startStatusTimer } from "./resending.ts";
import {
  type Message,
  type Options,
  type Ordering,
  type Pbft,
  type Rules,
  setTimer,
  type State,
  type Step,
  sync,
  type Timer,
} from "./state.ts";
import { changeView, receiveNewView, receiveViewChange } from "./view-change.ts";
import { label, view } from "./view.ts";

export const standardRules: Rules = {
  quorum: (replicas, f) => replicas - f,
  accepts: (_, known) => known === null,
  matches: (vote, proposal) => vote.value.digest === proposal.vote.value.digest,
  waitsForCommits: true,
  isExecuted,
  tells: ({ prepared }) => Object.values(prepared),
  takesOver: latest,
  checksNewView: true,
  checksCertificates: true,
  checksState: true,
  joinsOthers: true,
  patienceMs: ({ patienceMs }, timeouts) => patienceMs * 2 ** timeouts,
};

export const standard: Options = {
  f: 1,
  machine: register,
  checkpointEvery: 4,
  window: 8,
  patienceMs: 200,
  resendMs: null,
};

const initialState = ({ machine }: Options): State => {
  const service = { seq: 0, machine: machine.initial, replies: {} };
  return {
    view: 0,
    isChanging: false,
    log: {},
    prepared: {},
    service,
    waiting: [],
    stable: { seq: 0, proof: [] },
    snapshots: [service],
    checkpoints: [],
    changes: [],
    timeouts: 0,
    early: [],
  };
};

/**
 * The replicas of PBFT. `pbftClients` makes their clients.
 *
 * @example
 * simulate(pbft(), {
 *   nodes: 4,
 *   model: systemModel({ timing: synchronous({ deltaMs: 10 }), failures: authenticatedByzantine({ f: 1 }) }),
 *   workload: pbftClients({ clients: 1, operations: 1, operation: (n) => ({ f: "write", value: n }) }),
 *   until: { timeMs: 200 },
 * });
 */
export function pbft(given: Partial<Options> = {}, rules: Rules = standardRules) {
  checkRules("pbft", rules, standardRules);
  const options: Options = { ...standard, ...checkedOptions("pbft", given, pbftOptions) };
  const self: Pbft = { options, rules };

  /** With `writesFirst`, no message leaves before the state is on disk. Timers do not wait for that. */
  function onceOnDisk(step: Step): Step {
    if (!options.writesFirst) return step;
    const [state, ...effects] = step;
    const messages = effects.filter(({ type }) => type === "send");
    if (messages.length === 0) return step;
    return [state, ...effects.filter(({ type }) => type !== "send"), sync(), ...messages];
  }

  function receive(state: State, message: Ordering, context: Context): Step {
    const { vote } = message.type === "PrePrepare" ? message.proposal : message;
    const time = timeOf(state, vote, options.window);
    if (time === "now") return order(self, state, message, context);
    return [time === "early" ? { ...state, early: [...state.early, message] } : state];
  }

  /** After each step, handles early messages that are due now, and proposes waiting requests. */
  function settle(before: State, step: Step, context: Context): Step {
    const after = step[0];
    const hasMoved =
      after.view !== before.view ||
      after.isChanging !== before.isChanging ||
      after.stable.seq !== before.stable.seq;
    if (!hasMoved || after.early.length === 0) return andThen(step, (state) => propose(self, state, context));
    const replayed = after.early.reduce<Step>(
      (so, message) => andThen(so, (state) => receive(state, message, context)),
      andThen(step, (state) => [{ ...state, early: [] }]),
    );
    return settle(after, replayed, context);
  }

  /** After a crash, waits for the same things as before. */
  function comeBack(state: State, context: Context): Step {
    const afterMs = rules.patienceMs(options, state.timeouts);
    const waits = state.isChanging ? setTimer("patience", { afterMs }) : patience(self, state, context);
    return startStatusTimer(self, initialState(options), [state, waits]);
  }

  /**
   * Wraps a handler with the actions that follow every step. After a crash, a replica counts as faulty and does
   * nothing.
   */
  const handler =
    <Cause, Around extends Context>(handle: (state: State, cause: Cause, context: Around) => Step) =>
    (state: State, cause: Cause, context: Around): Step =>
      state.hasCrashed
        ? [state]
        : onceOnDisk(startStatusTimer(self, state, settle(state, handle(state, cause, context), context)));

  return defineProtocol<State, Message, Timer>({
    name: "PBFT",
    view,
    label,
    assumes: {
      ...intactData,
      ...signatures,
      ...resilience(options.f, 3),
      ...(options.writesFirst ? atomicWrites : noRestarts),
    },

    init: () => [initialState(options)],

    // Without its votes on disk, a restarted replica could contradict itself, and must not vote again.
    durable: (state) => (options.writesFirst ? state : null),
    onRestart: (kept: State | null, context) =>
      kept ? comeBack(kept, context) : [{ ...initialState(options), hasCrashed: true }],

    onMessage: {
      Request: handler((state, message, context) => receiveRequest(self, state, message, context)),
      PrePrepare: handler(receive),
      Prepare: handler(receive),
      Commit: handler(receive),
      Checkpoint: handler((state, { checkpoint }, context) =>
        receiveCheckpoint(self, state, checkpoint, context),
      ),
      Fetch: handler((state, { proof }, context: MessageContext) => sendState(state, proof, context.from)),
      State: handler((state, { service, proof }, context) =>
        andThen(install(self, state, service, proof, context), (next) => resume(self, next, context)),
      ),
      ViewChange: handler((state, { change }, context) => receiveViewChange(self, state, change, context)),
      NewView: handler((state, { newView }, context) => receiveNewView(self, state, newView, context)),
      Status: handler(repeatMessages),
      Reply: (state) => [state], // for clients
    },

    onTimer: {
      patience: (state, context) =>
        isWaiting(state)
          ? onceOnDisk(
              startStatusTimer(
                self,
                state,
                settle(state, changeView(self, state, state.view + 1, context), context),
              ),
            )
          : [state],
      status: (state, context) => onceOnDisk(sendStatus(self, state, context)),
    },

    ...properties,
    explain,
  });
}

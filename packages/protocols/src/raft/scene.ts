/**
 * A scene keeps an exploration small: it fixes which servers start an election in each term and which ones the leader reaches.
 * Everything else happens in every order. Each execution is a possible one, in which the other messages are late.
 */
import {
  asynchronous,
  type Context,
  crashRecovery,
  type NodeId,
  type NodeView,
  type Protocol,
  systemModel,
  type Workload,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { type Handlers, withHandlers } from "../shared/changed-handlers.ts";
import { emptyLog } from "./log.ts";
import type { Message, Timer } from "./messages.ts";
import { raft, standardRules, standard } from "./raft.ts";
import { initialState, type Options, type Rules, type State, type Step } from "./state.ts";

/**
 * One letter per node: in the term ["A", "B"] only A starts an election, and its AppendEntries reach only B. In ["A", "B", "CD"]
 * its requests for votes reach only C and D.
 */
export type Term = readonly [candidates: string, followers: string, voters?: string];

export type Scene = {
  readonly terms: readonly Term[];
  /** Default: A, B and C. */
  readonly nodes?: number | readonly NodeId[];
  readonly options?: Partial<Options>;
  readonly workload?: Workload;
  readonly crashes?: number;
  /** How many rounds a leader of the last term may send; other leaders send no heartbeats. */
  readonly heartbeats?: number;
  /** The terms of the entries on each disk at the start, when all servers restart after a crash. */
  readonly logs?: Readonly<Record<NodeId, readonly number[]>>;
};

type Raft = Protocol<State, Message, Timer>;

/**
 * The protocol in that scene, with changed rules or handlers, and the options for `explore(protocol, options)`.
 *
 * @example
 * // A and C are candidates in the first term.
 * const { protocol, options } = stage({ terms: [["AC", ""]] });
 * explore(protocol, options);
 */
export function stage(scene: Scene, rules: Partial<Rules> = {}, handlers: Handlers<Raft> = {}) {
  checkedOptions("stage", scene, {
    terms: "list",
    nodes: "any",
    options: "object",
    workload: "object",
    crashes: "number",
    heartbeats: "number",
    logs: "object",
  });
  const { nodes = ["A", "B", "C"], terms, crashes = 0, heartbeats = 0, workload } = scene;
  const changed = withHandlers(raft(scene.options, { ...standardRules, ...rules }), handlers);
  const failures = crashes > 0 ? { failures: crashRecovery({ f: 1 }) } : {};
  return {
    protocol: withLogsOnDisk(scene, withoutUndelivered(scene, changed)),
    options: {
      nodes,
      model: systemModel({ timing: asynchronous(), ...failures }),
      ...(workload ? { workload } : {}),
      bounds: { ...boundsOf(terms, heartbeats), ...(crashes > 0 ? { crashes } : {}) },
    },
  };
}

/** Drops the messages that the scene does not deliver. If no server crashes, disk writes take no time. */
function withoutUndelivered({ terms, crashes = 0 }: Scene, protocol: Raft): Raft {
  const arrives = (to: NodeId, message: Message): boolean => {
    if (message.type === "Forward") return false;
    if (message.type === "RequestVoteReply") return message.granted;
    const [, followers, voters] = terms[message.term - 1] ?? ["", ""];
    if (message.type === "RequestVote") return voters?.includes(to) ?? true;
    return message.type !== "AppendEntries" || followers.includes(to);
  };
  const deliverable = ([state, ...effects]: Step): Step => [
    state,
    ...effects.filter((effect) =>
      effect.type === "send" ? arrives(effect.to, effect.message) : effect.type !== "sync" || crashes > 0,
    ),
  ];
  const all = <Handlers extends object>(handlers: Handlers): Handlers =>
    Object.fromEntries(
      Object.entries(handlers).map(([name, handle]) => [
        name,
        (...given: unknown[]) => deliverable((handle as (...given: unknown[]) => Step)(...given)),
      ]),
    ) as Handlers;
  return {
    ...protocol,
    ...all({ onRequest: protocol.onRequest! }),
    onMessage: all(protocol.onMessage),
    onTimer: all(protocol.onTimer),
  };
}

function withLogsOnDisk({ logs, options }: Scene, protocol: Raft): Raft {
  if (!logs) return protocol;
  const init = (context: Context): Step => {
    const fresh = initialState(options?.voters ?? context.cluster, options?.machine ?? standard.machine);
    const entries = (logs[context.self] ?? []).map((term) => ({ term, command: { type: "Noop" as const } }));
    const term = Math.max(0, ...Object.values(logs).flat());
    const durable = { term, votedFor: null, log: { ...emptyLog, entries }, snapshot: fresh.snapshot };
    return protocol.onRestart!(durable as never, context);
  };
  return { ...protocol, init };
}

const boundsOf = (terms: readonly Term[], heartbeats: number) => ({
  within: {
    [`candidates by term: ${terms.map(([candidates]) => candidates).join(", ")}`]: (
      nodes: readonly NodeView<State>[],
    ) =>
      nodes.every(
        ({ id, state: { role, term } }) =>
          term <= terms.length && (role === "follower" || terms[term - 1]![0].includes(id)),
      ),
  },
  timers: {
    [`heartbeats: ${heartbeats} in the last term`]: (
      { state: { term, leading } }: NodeView<State>,
      { name }: { readonly name: string },
    ) => name !== "heartbeat" || (term === terms.length && leading !== null && leading.round <= heartbeats),
  },
});

import { defineProtocol } from "../protocol/define-protocol.ts";
import { effects, type Outcome } from "../protocol/effects.ts";
import type { AnyProtocol, Context, NodeId } from "../protocol/protocol.ts";
import { chooseNode, follow, isRedirect, type Route } from "./redirect.ts";
import type { Ending, OperationSource, Workload } from "./workload.ts";

/** The messages between clients and nodes. The id identifies a request, and a retry has the same id. */
export type Request = { readonly type: "Request"; readonly id: string; readonly operation: unknown };
export type Reply = {
  readonly type: "Reply";
  readonly id: string;
  readonly outcome: Outcome;
  readonly result: unknown;
};

type Pending = { readonly operation: unknown; readonly tries: number; readonly route?: Route };
type State = {
  readonly begun: number; //                                       number of operations invoked so far
  readonly pending: Readonly<Record<string, Pending>>; //          operations that have not ended, by id
  readonly leader?: NodeId; //                                     the latest node to answer, once the client was redirected
  readonly unfinished?: Unfinished; //                             only in a workload with `repeats`
};

/** The pending operations that the client comes back to. */
type Unfinished = {
  readonly ids: readonly string[];
  /** Whether the first one is on its way. Otherwise the timer "repeat" is running, if there is one. */
  readonly isSent: boolean;
  /** The sum of the pauses since the client last finished one. */
  readonly pausedMs: number;
};

const noneUnfinished: Unfinished = { ids: [], isSent: false, pausedMs: 0 };

/** Each pause between repeats is this share of the earlier ones, so minutes are cheap, and the end of a lease is noticed soon. */
const pauseShare = 0.1;

type Timer = "next" | "patience" | "repeat";

const { send, setTimer, cancelTimer, choose, invoke, complete } = effects<Request | Reply, Timer>();

/** The built-in client of a workload: an ordinary protocol, which the kernel runs like any other. */
export function builtInClient(workload: Workload, clients: readonly NodeId[]): AnyProtocol {
  const { mix, loop, operations, timeoutMs, retries, at, entries, repeats } = workload;
  const isOpen = loop.kind === "open";
  const pace = isOpen ? loop.every : loop.think;
  const weights = mix.map(({ weight = 1 }) => weight);

  /** The nodes in turn, beginning with this client's first one. */
  const nodeFor = (tries: number, { self, cluster }: Context): NodeId =>
    chooseNode(at === "each" ? clients.indexOf(self) : at, tries, cluster, entries);

  const firstTry = (operation: unknown, { leader }: State): Pending => ({
    operation,
    tries: 0,
    ...(leader && { route: { to: leader, hops: 0 } }),
  });

  const ask = (id: string, { operation, tries, route }: Pending, context: Context) => [
    send(route?.to ?? nodeFor(tries, context), { type: "Request", id, operation }),
    setTimer("patience", { afterMs: timeoutMs }, id),
  ];

  const end = (state: State, id: string, ending: Ending) => {
    const { [id]: ended, ...others } = state.pending;
    const isNew = !state.unfinished?.ids.includes(id);
    const isFinished = !repeats?.isUnfinished(ended!.operation, ending, !isNew || ended!.tries > 0);
    const next = isNew && !isOpen && state.begun < operations ? [setTimer("next", pace)] : [];
    const [unfinished, ...timers] = repeats ? requeue(state.unfinished, id, isFinished, timeoutMs) : [];
    return [
      { ...state, ...(isFinished && { pending: others }), ...(unfinished && { unfinished }) },
      ...(isFinished ? [complete(id, ending.outcome, ending.result)] : []),
      cancelTimer("patience", id),
      ...next,
      ...timers,
    ] as const;
  };

  return defineProtocol<State, Request | Reply, Timer>({
    name: "client",
    init: () => [{ begun: 0, pending: {} }, ...(operations > 0 ? [setTimer("next", pace)] : [])],

    onTimer: {
      next: (state) => [state, choose("operation", [...mix.keys()], weights)],
      patience(state, context) {
        const pending = state.pending[context.key];
        if (!pending) return [state];
        if (pending.tries >= retries) {
          const { leader: _, ...withoutLeader } = state;
          return end(withoutLeader, context.key, { outcome: "info", result: null });
        }
        const again = { operation: pending.operation, tries: pending.tries + 1 };
        return [
          { ...state, pending: { ...state.pending, [context.key]: again } },
          ...ask(context.key, again, context),
        ];
      },
      repeat(state, context) {
        const [id] = state.unfinished!.ids;
        if (id === undefined) return [state];
        const again = firstTry(state.pending[id]!.operation, state);
        const unfinished = { ...state.unfinished!, isSent: true };
        return [
          { ...state, pending: { ...state.pending, [id]: again }, unfinished },
          ...ask(id, again, context),
        ];
      },
    },

    onChoice: {
      operation(state, which: number, context) {
        const begun = state.begun + 1;
        const id = `${context.self}-${begun}`;
        const operation = made(mix[which]!.operation, begun, context.self);
        const pending = firstTry(operation, state);
        const next = isOpen && begun < operations ? [setTimer("next", pace)] : [];
        return [
          { ...state, begun, pending: { ...state.pending, [id]: pending } },
          invoke(id, operation),
          ...ask(id, pending, context),
          ...next,
        ];
      },
    },

    onMessage: {
      Request: (state) => [state], // clients receive no requests
      Reply(state, reply, context) {
        const { id } = reply;
        const pending = state.pending[id];
        if (!pending) return [state]; // a second reply, caused by a retry
        if (!isRedirect(reply))
          return end(pending.route || state.leader ? { ...state, leader: context.from } : state, id, reply);
        const asked = pending.route ?? { to: nodeFor(pending.tries, context), hops: 0 };
        const route = follow(asked, reply, context.from, context.cluster);
        if (!route) return [state];
        return [
          { ...state, pending: { ...state.pending, [id]: { ...pending, route } } },
          send(route.to, { type: "Request", id, operation: pending.operation }),
        ];
      },
    },
  }) as unknown as AnyProtocol;
}

/** Removes a finished operation from the queue, puts any other at its end, and plans the next repeat. */
function requeue(queue = noneUnfinished, id: string, isFinished: boolean, leastPauseMs: number) {
  const others = queue.ids.filter((other) => other !== id);
  const ids = isFinished ? others : [...others, id];
  const wasSent = queue.isSent && queue.ids[0] === id;
  if (!wasSent && (isFinished || queue.ids.length > 0)) return [{ ...queue, ids }] as const;
  const afterMs = isFinished ? 1 : Math.max(leastPauseMs, Math.round(pauseShare * queue.pausedMs));
  const pausedMs = isFinished ? 0 : queue.pausedMs + afterMs;
  return [{ ids, isSent: false, pausedMs }, setTimer("repeat", { afterMs })] as const;
}

const made = (source: OperationSource, n: number, client: NodeId): unknown =>
  typeof source === "function" ? source(n, client) : source;

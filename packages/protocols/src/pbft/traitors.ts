/**
 * Faulty replicas. Each follows the protocol, so that others listen to it, but lies where that can do harm. It cannot
 * forge the signatures of others.
 */
import { type Context, defineProtocol, type MessageContext, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { digestOfRequest } from "./certificates.ts";
import { pbft } from "./pbft.ts";
import {
  type AnEffect,
  broadcast,
  type Certificate,
  type Message,
  type Options,
  type Phase,
  type Proposal,
  type Request,
  send,
  type State,
  type Timer,
  type View,
} from "./state.ts";

/** A message that is sent now, or later. */
type Says = AnEffect | Held;
type Held = { readonly type: "setTimer"; timer: "held"; delay: { afterMs: number }; key: string };

export type Strategy = {
  /** The messages to send in place of this one. */
  readonly says: (message: Message, to: NodeId, context: Context, state: State) => readonly Says[];
  /** Additional messages to send when one arrives. */
  readonly hears?: (message: Message, context: MessageContext, state: State) => readonly Says[];
};

const later = (to: NodeId, message: Message, afterMs: number): Held => ({
  type: "setTimer",
  timer: "held",
  delay: { afterMs },
  key: JSON.stringify({ to, message }),
});

/** Replaces some messages, and sends all others unchanged. */
const lying = (lie: (message: Message, to: NodeId, context: Context, state: State) => Message): Strategy => ({
  says: (message, to, context, state) => [send(to, lie(message, to, context, state))],
});

const isOdd = (node: NodeId, { cluster }: Context): boolean => cluster.indexOf(node) % 2 === 1;

const signed = (
  { vote }: Proposal,
  request: Request | null,
  phase: Phase,
  { sign }: Context,
): Proposal["vote"] => sign({ ...vote.value, phase, digest: digestOfRequest(request) });

const reproposed = (proposal: Proposal, request: Request | null, context: Context): Proposal => ({
  vote: signed(proposal, request, "pre-prepare", context),
  request,
});

/** A fake certificate of a later view for the null request, in which this replica has signed for all others. */
function faked({ proposal, prepares }: Certificate, view: View, context: Context): Certificate {
  const { vote } = proposal;
  const later: Proposal = { request: null, vote: { ...vote, value: { ...vote.value, view } } };
  const prepare = signed(later, null, "prepare", context);
  return { proposal: reproposed(later, null, context), prepares: prepares.map(() => prepare) };
}

export const strategies = {
  "says nothing": { says: () => [] },

  "speaks to some only": {
    says: (message, to, context) => (isOdd(to, context) ? [] : [send(to, message)]),
  },

  "says everything late": { says: (message, to) => [later(to, message, 150)] },

  "proposes different requests with one number": {
    says(message, to, context, { waiting }) {
      if (message.type !== "PrePrepare" || !isOdd(to, context)) return [send(to, message)];
      const { proposal } = message;
      const other = waiting.find((request) => digestOfRequest(request) !== proposal.vote.value.digest);
      const second = reproposed(proposal, other ?? null, context);
      return [send(to, { type: "PrePrepare", proposal: second }), later(to, message, 5)];
    },
  },

  "proposes old requests again": lying((message, _to, context, { log }) => {
    if (message.type !== "PrePrepare") return message;
    const [oldest] = Object.values(log);
    const request = oldest?.proposal?.request ?? null;
    return { type: "PrePrepare", proposal: reproposed(message.proposal, request, context) };
  }),

  "commits whatever anybody prepares": {
    says: (message, to) => [send(to, message)],
    hears(message, { self, from, cluster, peers, sign }) {
      // Two such replicas would answer each other forever.
      const answers = cluster.indexOf(from) > cluster.indexOf(self);
      if (message.type !== "Prepare" || !answers) return [];
      const { value } = message.vote;
      return [
        ...broadcast(peers, { type: "Prepare", vote: sign({ ...value, phase: "prepare" as const }) }),
        ...broadcast(peers, { type: "Commit", vote: sign({ ...value, phase: "commit" as const }) }),
      ];
    },
  },

  "forgets in a view change what was prepared": lying((message, _to, { sign }) => {
    if (message.type !== "ViewChange") return message;
    const change = sign({ to: message.change.value.to, stable: 0, proof: [], prepared: [] });
    return { type: "ViewChange", change };
  }),

  "shows certificates that contradict those of others": lying((message, _to, context) => {
    if (message.type !== "ViewChange") return message;
    const { value } = message.change;
    const prepared = value.prepared.map((certificate) => faked(certificate, value.to - 1, context));
    return { type: "ViewChange", change: context.sign({ ...value, prepared }) };
  }),

  "begins a view without what was prepared": lying((message, _to, context) => {
    if (message.type !== "NewView") return message;
    const { value } = message.newView;
    const proposals = value.proposals.map((proposal) => reproposed(proposal, null, context));
    return { type: "NewView", newView: context.sign({ ...value, proposals }) };
  }),

  "wants another view all the time": {
    says: (message, to) => [send(to, message)],
    hears(message, { peers, sign }, { view }) {
      if (message.type !== "Commit") return [];
      const change = sign({ to: view + 1, stable: 0, proof: [], prepared: [] });
      return broadcast(peers, { type: "ViewChange", change });
    },
  },

  "lies about its state": lying((message, _to, { sign }) => {
    if (message.type === "State") return { ...message, service: { ...message.service, machine: "a lie" } };
    if (message.type !== "Checkpoint") return message;
    return { type: "Checkpoint", checkpoint: sign({ ...message.checkpoint.value, digest: "a lie" }) };
  }),

  "lies to clients": lying((message) =>
    message.type === "Reply" ? { ...message, result: "a lie" } : message,
  ),

  "repeats later what others have said": {
    says: (message, to) => [send(to, message)],
    hears: (message, { from, peers }) =>
      signerOf(message) === from ? peers.map((peer) => later(peer, message, 300)) : [],
  },

  "makes up a client's request": lying((message, to, context) => {
    if (message.type !== "PrePrepare") return message;
    const value = { timestamp: 1_000, operation: { f: "write", value: "a lie" } };
    const by = isOdd(to, context) ? context.self : (message.proposal.request?.by ?? context.self);
    return { type: "PrePrepare", proposal: reproposed(message.proposal, { by, value }, context) };
  }),
} satisfies Readonly<Record<string, Strategy>>;

/** The replica or client that has signed the whole message; null if it is not signed. */
function signerOf(message: Message): NodeId | null {
  switch (message.type) {
    case "Request":
      return message.request.by;
    case "PrePrepare":
      return message.proposal.vote.by;
    case "Prepare":
    case "Commit":
      return message.vote.by;
    case "Checkpoint":
      return message.checkpoint.by;
    case "ViewChange":
      return message.change.by;
    case "NewView":
      return message.newView.by;
    default:
      return null;
  }
}

/**
 * The protocol of such a replica, for the simulator's option `byzantine`.
 *
 * @example
 * simulate(pbft(), {
 *   nodes: 4,
 *   model: systemModel({ timing: synchronous({ deltaMs: 10 }), failures: authenticatedByzantine({ f: 1 }) }),
 *   workload: pbftClients({ clients: 1, operations: 1, operation: (n) => ({ f: "write", value: n }) }),
 *   byzantine: { A: traitor(strategies["proposes different requests with one number"]) },
 * }).history;
 */
export function traitor(strategy: Strategy, options: Partial<Options> = {}) {
  const { says, hears = () => [] } = checkedOptions("traitor", strategy, {
    says: "function",
    hears: "function",
  });
  const correct = pbft({ ...options, writesFirst: false }); // it never restarts
  type Step = readonly [State, ...AnEffect[]];
  const distorted = ([state, ...effects]: Step, context: Context) =>
    [
      state,
      ...effects.flatMap((effect): readonly Says[] =>
        effect.type === "send" ? says(effect.message, effect.to, context, state) : [effect],
      ),
    ] as unknown as Step;

  const onMessage = Object.fromEntries(
    Object.entries(correct.onMessage).map(([type, handler]) => [
      type,
      (state: State, message: Message, context: MessageContext) => {
        const [next, ...effects] = distorted(handler(state, message as never, context), context);
        return [next, ...effects, ...hears(message, context, next)];
      },
    ]),
  ) as unknown as typeof correct.onMessage;

  return defineProtocol<State, Message, Timer | "held">({
    name: "traitor",
    view: () => ({ role: "faulty" }),
    init: correct.init,
    onMessage,
    onTimer: {
      patience: (state, context) => distorted(correct.onTimer.patience(state, context), context),
      status: (state, context) => distorted(correct.onTimer.status(state, context), context),
      held(state, { key }) {
        const { to, message } = JSON.parse(key) as { readonly to: NodeId; readonly message: Message };
        return [state, send(to, message)];
      },
    },
  });
}

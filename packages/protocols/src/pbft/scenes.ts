/**
 * Three scenes for explorations with `explore(protocol, options)`. In each, two requests compete for one sequence
 * number:
 * - `equivocation`: the primary proposes both.
 * - `deposed`: the primary is replaced when only one replica knows that a request is prepared.
 * - `takeover`: each request was prepared in a different view, and a third view begins.
 */
import {
  asynchronous,
  byzantine,
  type Context,
  type MessageContext,
  type NodeId,
  type NodeView,
  type Protocol,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { digestOfRequest } from "./certificates.ts";
import { standardRules, pbft } from "./pbft.ts";
import type {
  AnEffect,
  Certificate,
  Message,
  Phase,
  Proposal,
  Request,
  Rules,
  State,
  Step,
  Timer,
  View,
  ViewChange,
  Vote,
} from "./state.ts";

type Pbft = Protocol<State, Message, Timer>;
type Heard = { readonly from: NodeId; readonly message: Message };

const write = (by: NodeId, value: string): Request => ({
  by,
  value: { timestamp: 1, operation: { f: "write", value } },
});
const requests = { x: write("c1", "x"), y: write("c2", "y") };
const { x, y } = requests;

const vote = (by: NodeId, phase: Phase, view: View, request: Request): Vote => ({
  by,
  value: { view, seq: 1, digest: digestOfRequest(request), phase },
});
const proposal = (by: NodeId, view: View, request: Request): Proposal => ({
  vote: vote(by, "pre-prepare", view, request),
  request,
});
const proposes = (...given: Parameters<typeof proposal>): Message => ({
  type: "PrePrepare",
  proposal: proposal(...given),
});
const prepares = (by: NodeId, view: View, request: Request): Message => ({
  type: "Prepare",
  vote: vote(by, "prepare", view, request),
});
const commits = (by: NodeId, view: View, request: Request): Message => ({
  type: "Commit",
  vote: vote(by, "commit", view, request),
});
const wants = (by: NodeId, to: View, prepared: readonly Certificate[] = []): ViewChange => ({
  by,
  value: { to, stable: 0, proof: [], prepared },
});

/**
 * Lets replicas start after they have received these messages. Their answers, and all replies to clients, are never
 * delivered.
 */
function after(heard: Readonly<Record<NodeId, readonly Heard[]>>, protocol: Pbft): Pbft {
  const among = ({ cluster }: Context, [state, ...effects]: Step): Step => [
    state,
    ...effects.filter((effect) => effect.type !== "send" || cluster.includes(effect.to)),
  ];
  const handle = ({ onMessage }: Pbft, state: State, message: Message, context: MessageContext): Step =>
    among(context, onMessage[message.type](state, message as never, context) as Step);
  return {
    ...protocol,
    init: (context) =>
      (heard[context.self] ?? []).reduce<Step>(
        ([state, ...timers], { from, message }) => {
          // The context of a handler has getters: it is extended, not copied.
          const hearing = Object.create(context, { from: { value: from } }) as MessageContext;
          const [next, ...effects] = handle(protocol, state, message, hearing);
          return [next, ...timers, ...effects.filter(({ type }: AnEffect) => type !== "send")];
        },
        protocol.init(context) as Step,
      ),
    onMessage: Object.fromEntries(
      Object.keys(protocol.onMessage).map((type) => [
        type,
        (state: State, message: Message, context: MessageContext) =>
          handle(protocol, state, message, context),
      ]),
    ) as unknown as Pbft["onMessage"],
  };
}

const among = (replicas: number, traitors: readonly NodeId[], sends: (traitor: NodeId) => Message[]) => ({
  nodes: replicas,
  model: systemModel({ timing: asynchronous(), failures: byzantine({ f: traitors.length }) }),
  byzantine: Object.fromEntries(traitors.map((traitor) => [traitor, { sends: sends(traitor) }])),
});

export type Equivocation = {
  readonly replicas: number;
  /** The faulty replicas. A, the first primary, must be one of them. */
  readonly traitors: readonly NodeId[];
  /** The requests for which the traitors also vote. Each adds many states. Default: none. */
  readonly votesFor?: readonly ("x" | "y")[];
};

/**
 * A proposes x and y with the same number. Traitors may send their messages to anyone at any time; no timeout expires.
 *
 * @example
 * const _scene = equivocation({ replicas: 3, traitors: ["A"], votesFor: ["x", "y"] });
 * explore(_scene.protocol, { ..._scene.options, limits: { states: 300 } }); // a complete search needs more
 */
export function equivocation(scene: Equivocation, rules: Rules = standardRules) {
  const {
    replicas,
    traitors,
    votesFor = [],
  } = checkedOptions("equivocation", scene, { replicas: "number", traitors: "list", votesFor: "list" });
  const votes = (by: NodeId) =>
    votesFor.flatMap((value) => [
      ...(by === "A" ? [] : [prepares(by, 0, requests[value])]),
      commits(by, 0, requests[value]),
    ]);
  return {
    protocol: after({}, pbft({ window: 1 }, rules)),
    options: {
      ...among(replicas, traitors, (by) => [
        ...(by === "A" ? [proposes("A", 0, x), proposes("A", 0, y)] : []),
        ...votes(by),
      ]),
      bounds: { timers: { "nobody runs out of patience": () => false } },
    },
  };
}

const from = (by: NodeId, message: Message): Heard => ({ from: by, message });

const upToView = (last: View) => ({
  timers: { [`no view after view ${last}`]: ({ state }: NodeView<State>) => state.view < last },
});

/**
 * A has proposed x to C and D. Only D knows that x is prepared, and A hides it when view 1 begins. B knows only y.
 *
 * @example
 * const _scene = deposed();
 * explore(_scene.protocol, { ..._scene.options, limits: { states: 300 } }); // a complete search needs more
 */
export function deposed(rules: Rules = standardRules) {
  const told = from("A", proposes("A", 0, x));
  const heard = {
    B: [from("c2", { type: "Request", request: y })],
    C: [told],
    D: [told, from("C", prepares("C", 0, x))],
  };
  return {
    protocol: after(heard, pbft({ window: 1 }, rules)),
    options: {
      ...among(4, ["A"], () => [{ type: "ViewChange", change: wants("A", 1) }]),
      bounds: upToView(1),
    },
  };
}

/**
 * In view 0, x was prepared, but only A knows. B is faulty and has started view 1 without x. There, y was prepared, and
 * C and D know it. With B's vote, they commit y. Now view 2 begins, and B claims to know nothing, or only x. For a
 * smaller search, `hasCommitted` gives D B's vote from the start, and C never gets it.
 *
 * @example
 * const _scene = takeover();
 * explore(_scene.protocol, { ..._scene.options, limits: { states: 300 } }); // a complete search needs more
 */
export function takeover(rules: Rules = standardRules, options: { readonly hasCommitted?: boolean } = {}) {
  const { hasCommitted = false } = checkedOptions("takeover", options, { hasCommitted: "flag" });
  const changes = ["B", "C", "D"].map((by) => wants(by, 1));
  const second: Message = {
    type: "NewView",
    newView: { by: "B", value: { view: 1, changes, proposals: [] } },
  };
  const heardBy = (other: NodeId) => [
    from("A", proposes("A", 0, x)),
    from("B", second),
    from("B", proposes("B", 1, y)),
    from(other, prepares(other, 1, y)),
    from(other, commits(other, 1, y)),
  ];
  const heard = {
    A: [
      from("c1", { type: "Request", request: x }),
      from("C", prepares("C", 0, x)),
      from("D", prepares("D", 0, x)),
      from("B", second),
    ],
    C: heardBy("D"),
    D: [...heardBy("C"), ...(hasCommitted ? [from("B", commits("B", 1, y))] : [])],
  };
  const certificate: Certificate = {
    proposal: proposal("A", 0, x),
    prepares: [vote("C", "prepare", 0, x), vote("D", "prepare", 0, x)],
  };
  const changesOfB = [wants("B", 2), wants("B", 2, [certificate])];
  return {
    protocol: after(heard, pbft({ window: 1 }, rules)),
    options: {
      ...among(4, ["B"], () => [
        ...(hasCommitted ? [] : [commits("B", 1, y)]),
        ...changesOfB.map((change): Message => ({ type: "ViewChange", change })),
      ]),
      bounds: upToView(2),
    },
  };
}

import { defineRole, effects, type Step } from "lightcone/simulation";

type Operation = { f: "get"; key: string } | { f: "put" | "append"; key: string; value: string };
type View = {
  number: number;
  primary: string | null;
  backup: string | null;
  /** When each server had started, as far as the view service knew when it made this view. */ // @stage 5
  bornAt: Record<string, number>; // @stage 5
};
// @stage 2
type Call = { id: string; client: string; operation: Operation };
/** The replicated state. `sessions` has the number of each client's latest operation. */
type Data = { values: Record<string, string>; sessions: Record<string, number> };
// @end

type Ping = {
  type: "Ping";
  readyIn: number; // @stage 3
  bornAt: number; // @stage 5
};
type Message =
  | Ping
  | { type: "Forward"; view: number; index: number; call: Call } // @stage 2
  | { type: "Applied"; view: number; index: number } // @stage 2
  | { type: "Transfer"; view: number; data: Data } // @stage 3
  | { type: "Installed"; view: number } // @stage 3
  | { type: "View"; view: View };
type Timer = "tick";

const { send, reply, redirect, setTimer } = effects<Message, Timer>();

const tickMs = 50;
const deadAfterMs = 250;
const noView: View = {
  number: 0,
  primary: null,
  backup: null,
  bornAt: {}, // @stage 5
};

type ViewService = {
  view: View;
  heardAt: Record<string, number>;
  /** The latest view whose backup has received the data. */ // @stage 3
  readyIn: number; // @stage 3
  bornAt: Record<string, number>; // @stage 5
};

function nextView(state: ViewService, now: number): View {
  const { view, heardAt } = state;
  const alive = Object.keys(heardAt).filter((node) => now - heardAt[node]! < deadAfterMs);
  const hasFailed = (node: string) => {
    if (state.bornAt[node] !== view.bornAt[node]) return true; // @stage 5
    return !alive.includes(node);
  };
  const ledBy = (primary: string): View => ({
    number: view.number + 1,
    primary,
    backup: alive.find((node) => node !== primary) ?? null,
    bornAt: state.bornAt, // @stage 5
  });

  if (view.primary === null) return ledBy(alive[0]!);
  if (hasFailed(view.primary)) {
    if (view.backup === null || hasFailed(view.backup)) return view;
    if (state.readyIn !== view.number) return view; // @stage 3
    return ledBy(view.backup);
  }
  const needsChange = view.backup === null ? alive.length > 1 : hasFailed(view.backup);
  return needsChange ? ledBy(view.primary) : view;
}

export const viewService = defineRole<ViewService, Message, Timer>({
  name: "view service",
  init: () => [
    {
      view: noView,
      heardAt: {},
      readyIn: 0, // @stage 3
      bornAt: {}, // @stage 5
    },
  ],
  onMessage: {
    Ping(state, ping, { from, clock }) {
      if (ping.bornAt < (state.bornAt[from] ?? 0)) return [state]; // @stage 5
      const heard = {
        ...state,
        heardAt: { ...state.heardAt, [from]: clock },
        readyIn: Math.max(state.readyIn, ping.readyIn), // @stage 3
        bornAt: { ...state.bornAt, [from]: ping.bornAt }, // @stage 5
      };
      const view = nextView(heard, clock);
      return [{ ...heard, view }, send(from, { type: "View", view })];
    },
  },
});

export const currentView = (state: ViewService): View => state.view;

type Server = {
  view: View;
  role: "primary" | "backup" | "spare";
  // @stage 2
  data: Data;
  /** The number of calls that this server has applied in this view. */
  applied: number;
  /** The primary's waiting calls. Only the first one is on its way to the backup. */
  queue: Call[];
  // @end
  /** The latest view in which this server has finished a transfer, as sender or receiver. */ // @stage 3
  readyIn: number; // @stage 3
  bornAt: number; // @stage 5
};
type Next = Step<Server, Message, Timer>;

// @stage 2
function apply(state: Server, { id, client, operation }: Call): Server {
  const { values, sessions } = state.data;
  const applied = state.applied + 1;
  const number = Number(id.split("-")[1]);
  if (operation.f === "get" || number <= (sessions[client] ?? 0)) return { ...state, applied };
  const value = (operation.f === "append" ? (values[operation.key] ?? "") : "") + operation.value;
  const data = { values: { ...values, [operation.key]: value }, sessions: { ...sessions, [client]: number } };
  return { ...state, applied, data };
}

const answer = ({ data }: Server, { id, operation }: Call) =>
  reply(id, operation.f === "get" ? (data.values[operation.key] ?? "") : null);

/** Sends the backup the next thing that it needs. Repeating this does no harm. */
function advance(state: Server): Next {
  const { number: view, backup } = state.view;
  if (state.role !== "primary") return [state];
  // @stage 3
  if (backup !== null && state.readyIn !== view)
    return [state, send(backup, { type: "Transfer", view, data: state.data })];
  // @end
  const call = state.queue[0];
  if (call === undefined) return [state];
  if (backup === null) return finishFirst(state);
  return [state, send(backup, { type: "Forward", view, index: state.applied + 1, call })];
}

function finishFirst(state: Server): Next {
  const call = state.queue[0]!;
  const [next, ...others] = advance({ ...apply(state, call), queue: state.queue.slice(1) });
  return [next, answer(state, call), ...others];
}

// @end
function tick(state: Server): Next {
  const ping: Ping = {
    type: "Ping",
    readyIn: state.readyIn, // @stage 3
    bornAt: state.bornAt, // @stage 5
  };
  // @stage 2
  return [...advance(state), send("V", ping), setTimer("tick", { afterMs: tickMs })];
  // @else
  // return [state, send("V", ping), setTimer("tick", { afterMs: tickMs })];
  // @end
}

export const server = defineRole<Server, Message, Timer>({
  name: "server",
  init: (context) =>
    tick({
      view: noView,
      role: "spare",
      data: { values: {}, sessions: {} }, // @stage 2
      applied: 0, // @stage 2
      queue: [], // @stage 2
      readyIn: 0, // @stage 3
      bornAt: context.clock, // @stage 5
    }),
  onTimer: { tick },
  // @stage 2
  onRequest(state, { id, operation }, { client }) {
    if (state.role !== "primary") return [state, redirect(id, state.view.primary)];
    const call = { id, client, operation: operation as Operation };
    // @stage 4
    // A get goes through the backup too, whose answer shows that it has not taken over.
    // @else
    // if (call.operation.f === "get" && state.queue.length === 0) return [state, answer(state, call)];
    // @end
    if (state.queue.some((waiting) => waiting.id === id)) return [state];
    const next = { ...state, queue: [...state.queue, call] };
    return state.queue.length === 0 ? advance(next) : [next];
  },
  // @else
  // onRequest: (state) => [state],
  // @end
  onMessage: {
    View(state, { view }, { self }) {
      if (view.number <= state.view.number) return [state];
      if (view.bornAt[self] !== state.bornAt) return [{ ...state, view, role: "spare" }]; // @stage 5
      const role = view.primary === self ? "primary" : view.backup === self ? "backup" : "spare";
      // @stage 2
      return advance({ ...state, view, role, applied: 0, queue: role === "primary" ? state.queue : [] });
      // @else
      // return [{ ...state, view, role }];
      // @end
    },
    // @stage 2
    Forward(state, { view, index, call }, { from }) {
      if (state.role !== "backup" || view !== state.view.number) return [state];
      return [
        index > state.applied ? apply(state, call) : state,
        send(from, { type: "Applied", view, index }),
      ];
    },
    Applied: (state, { view, index }) =>
      state.queue.length > 0 && view === state.view.number && index === state.applied + 1
        ? finishFirst(state)
        : [state],
    // @end
    // @stage 3
    Transfer(state, { view, data }, { from }) {
      if (view !== state.view.number || state.role !== "backup") return [state];
      const next = state.readyIn === view ? state : { ...state, data, readyIn: view };
      return [next, send(from, { type: "Installed", view })];
    },
    Installed: (state, { view }) =>
      view === state.view.number && state.readyIn !== view ? advance({ ...state, readyIn: view }) : [state],
    // @end
  },
  view: (state) => ({
    role: state.role,
    term: `view ${state.view.number}`,
    data: { versions: Object.entries(state.data.values).map(([key, value]) => ({ key, value })) }, // @stage 2
  }),
});

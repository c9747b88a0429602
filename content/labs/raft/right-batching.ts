// Raft driven by heartbeats: the leader collects requests and appends them as one entry per beat, and a message carries
// one entry. The state machine and the commit index are durable, so the machine itself serves as the snapshot.
import type { RaftFacts } from "lightcone/checkers/raft";
import { type Context, defineProtocol, effects, type MessageContext, type Step } from "lightcone/simulation";

type Operation = { f: string; key: string; value?: unknown; from?: unknown; to?: unknown };
type Job = { id: string; client: string; operation: Operation };
type Slot = { index: number; term: number; jobs: Job[] };
type Table = { cells: Record<string, unknown>; done: Record<string, { id: string; result: unknown }> };
/** `slots[0]` is the last compacted entry. `table` is the result of the entries up to `applied`. */
type Stable = { epoch: number; choice: string | null; slots: Slot[]; applied: number; table: Table };
type Leading = { is: "leader"; queue: Job[]; probe: Record<string, number>; has: Record<string, number> };
type Role = { is: "follower"; of: string | null } | { is: "candidate"; yes: Record<string, true> } | Leading;
type State = { stable: Stable; role: Role };
type Message = { epoch: number } & (
  | { type: "Elect"; index: number; term: number }
  | { type: "Yes" }
  | { type: "Copy"; index: number; term: number; slot: Slot | null; applied: number }
  | { type: "Image"; slot: Slot; table: Table }
  | { type: "Have"; index: number }
  | { type: "Lack"; index: number }
);
type Timer = "silence" | "pulse";
type Next = Step<State, Message, Timer>;

const { send, broadcast, setTimer, cancelTimer, reply, redirect, sync } = effects<Message, Timer>();
const listen = setTimer("silence", { betweenMs: [200, 400] });
const nobody: Role = { is: "follower", of: null };
/** Applied entries stay in the log for a while, so that a slow follower needs no snapshot. */
const keptSlots = 6;

const slotAt = ({ slots }: Stable, index: number): Slot | undefined => slots[index - slots[0]!.index];
const tip = ({ slots }: Stable): Slot => slots.at(-1)!;
const serial = (id = "0") => Number(id.split("-").at(-1));

function run(table: Table, { id, client, operation: { f, key, value, from, to } }: Job): Table {
  if (serial(id) <= serial(table.done[client]?.id)) return table;
  const old = table.cells[key] ?? null;
  const result = f === "read" ? old : f === "write" ? null : old === from;
  const cell = f === "write" ? value : f === "cas" && old === from ? to : old;
  return { cells: { ...table.cells, [key]: cell }, done: { ...table.done, [client]: { id, result } } };
}

function applyUpTo(stable: Stable, applied: number): [Stable, Job[]] {
  if (applied <= stable.applied) return [stable, []];
  const jobs = stable.slots.flatMap((slot) =>
    slot.index > stable.applied && slot.index <= applied ? slot.jobs : [],
  );
  const slots = stable.slots.filter(({ index }) => index >= applied - keptSlots);
  return [{ ...stable, slots, applied, table: jobs.reduce(run, stable.table) }, jobs];
}

function copy(stable: Stable, peer: string, index: number) {
  const { epoch, applied, table } = stable;
  const term = slotAt(stable, index)?.term;
  if (term === undefined) return send(peer, { type: "Image", epoch, slot: slotAt(stable, applied)!, table });
  return send(peer, { type: "Copy", epoch, index, term, slot: slotAt(stable, index + 1) ?? null, applied });
}

function decide(before: Stable, role: Leading, { cluster }: Context): Next {
  const copies = (index: number) => 1 + Object.values(role.has).filter((has) => has >= index).length;
  const safe = before.slots.findLast(
    ({ index, term }) => term === before.epoch && 2 * copies(index) > cluster.length,
  );
  const [stable, jobs] = applyUpTo(before, safe?.index ?? 0);
  const answers = jobs.map(({ client }) => stable.table.done[client]!);
  return [{ stable, role }, ...answers.map(({ id, result }) => reply(id, result))];
}

function pulse({ stable: before, role }: State, context: Context): Next {
  if (role.is !== "leader") return [{ stable: before, role }];
  const slot = { index: tip(before).index + 1, term: before.epoch, jobs: role.queue };
  const isNeeded = slot.jobs.length > 0 || tip(before).term < slot.term;
  const stable = isNeeded ? { ...before, slots: [...before.slots, slot] } : before;
  const [state, ...answers] = decide(stable, { ...role, queue: [] }, context);
  const copies = context.peers.map((peer) => copy(stable, peer, role.probe[peer]!));
  return [state, setTimer("pulse", { afterMs: 40 }), sync(), ...copies, ...answers];
}

function tally(stable: Stable, yes: Record<string, true>, context: Context): Next {
  if (2 * Object.keys(yes).length <= context.cluster.length)
    return [{ stable, role: { is: "candidate", yes } }];
  const probe = Object.fromEntries(context.peers.map((peer) => [peer, tip(stable).index]));
  return [
    ...pulse({ stable, role: { is: "leader", queue: [], probe, has: {} } }, context),
    cancelTimer("silence"),
  ];
}

/** Drops messages of earlier epochs, and enters a later epoch before it handles a message from there. */
const current =
  <M extends Message>(handle: (state: State, message: M, context: MessageContext) => Next) =>
  (state: State, message: M, context: MessageContext): Next => {
    const { epoch } = message;
    if (epoch < state.stable.epoch) return [state];
    if (epoch === state.stable.epoch) return handle(state, message, context);
    const next = handle({ stable: { ...state.stable, epoch, choice: null }, role: nobody }, message, context);
    return state.role.is === "leader" ? [...next, listen] : next;
  };

const answerLeader = (stable: Stable, leader: string, type: "Have" | "Lack", index: number): Next => [
  { stable, role: { is: "follower", of: leader } },
  listen,
  sync(),
  send(leader, { type, epoch: stable.epoch, index }),
];

const blank: Stable = {
  epoch: 0,
  choice: null,
  slots: [{ index: 0, term: 0, jobs: [] }],
  applied: 0,
  table: { cells: {}, done: {} },
};

export const raft = defineProtocol<State, Message, Timer>({
  name: "Raft in batches",
  init: () => [{ stable: blank, role: nobody }, listen],
  durable: ({ stable }) => stable,
  onRestart: (stable: Stable) => [{ stable, role: nobody }, listen],

  onRequest(state, { id, operation }, { client }) {
    const { stable, role } = state;
    if (role.is !== "leader") return [state, redirect(id, role.is === "follower" ? role.of : null)];
    const queue = [...role.queue, { id, client, operation: operation as Operation }];
    return [{ stable, role: { ...role, queue } }];
  },

  onTimer: {
    pulse,
    silence({ stable }, context) {
      const { self, peers } = context;
      const { index, term } = tip(stable);
      const epoch = stable.epoch + 1;
      const [state, ...rest] = tally({ ...stable, epoch, choice: self }, { [self]: true }, context);
      return [state, listen, sync(), ...broadcast(peers, { type: "Elect", epoch, index, term }), ...rest];
    },
  },

  onMessage: {
    Elect: current((state, { epoch, index, term }, { from }) => {
      const { stable, role } = state;
      const own = tip(stable);
      const isBehind = term === own.term ? index < own.index : term < own.term;
      if (stable.choice !== null || isBehind) return [state];
      return [
        { stable: { ...stable, choice: from }, role },
        listen,
        sync(),
        send(from, { type: "Yes", epoch }),
      ];
    }),

    Yes: current((state, _message, context) =>
      state.role.is === "candidate"
        ? tally(state.stable, { ...state.role.yes, [context.from]: true }, context)
        : [state],
    ),

    Copy: current(({ stable }, { index, term, slot, applied }, { from }) => {
      if (index < stable.applied) return answerLeader(stable, from, "Have", stable.applied);
      if (slotAt(stable, index)?.term !== term) return answerLeader(stable, from, "Lack", stable.applied);
      const isNew = slot !== null && slotAt(stable, slot.index)?.term !== slot.term;
      const slots = isNew ? [...stable.slots.filter((own) => own.index <= index), slot] : stable.slots;
      const have = slot?.index ?? index;
      return answerLeader(applyUpTo({ ...stable, slots }, Math.min(applied, have))[0], from, "Have", have);
    }),

    Image: current(({ stable }, { slot, table }, { from }) => {
      if (slot.index <= stable.applied) return answerLeader(stable, from, "Have", stable.applied);
      const fits = slotAt(stable, slot.index)?.term === slot.term;
      const slots = fits ? stable.slots.filter(({ index }) => index >= slot.index) : [slot];
      return answerLeader({ ...stable, slots, table, applied: slot.index }, from, "Have", slot.index);
    }),

    Have: current((state, { index }, context) => {
      const { stable, role } = state;
      const { from } = context;
      if (role.is !== "leader" || index <= (role.has[from] ?? 0)) return [state];
      const known = { has: { ...role.has, [from]: index }, probe: { ...role.probe, [from]: index } };
      const next = decide(stable, { ...role, ...known }, context);
      return index < tip(stable).index ? [...next, sync(), copy(stable, from, index)] : next;
    }),

    Lack: current((state, { index }, { from }) => {
      const { stable, role } = state;
      if (role.is !== "leader" || from in role.has) return [state];
      return [{ stable, role: { ...role, probe: { ...role.probe, [from]: index } } }];
    }),
  },
});

export const facts = ({ stable, role }: State): RaftFacts => ({
  role: role.is,
  term: stable.epoch,
  votedFor: stable.choice,
  log: stable.slots.slice(1),
  commitIndex: stable.applied,
  snapshotIndex: stable.slots[0]!.index,
});

/**
 * Another design. The server answers in batches after one sync, and executes repeated reads again. The client backs off
 * exponentially. The lock is a queue of tickets, and a ticket is also the fencing token.
 */
import { defineRole, effects } from "lightcone/simulation";

type Operation = { f: string; key: string; value?: string; from?: string; to?: string };
type Message =
  | { type: "Request"; stamp: number; operation: Operation }
  | { type: "Reply"; stamp: number; result: unknown }
  | { type: "Use"; operation: Operation }
  | { type: "Result"; result: unknown };
type Timer = "tick";

const { send, reply, setTimer, sync } = effects<Message, Timer>();

type Answer = { client: string; stamp: number; result: unknown };
type Disk = { table: Record<string, string>; latestWrites: Answer[] };

function write(old: string, { f, value = "", from, to = "" }: Operation) {
  if (f === "cas") return { now: old === from ? to : old, result: old === from };
  return f === "put" ? { now: value, result: "ok" } : { now: old + value, result: old + value };
}

export const server = defineRole<{ disk: Disk; batch: Answer[] }, Message, Timer>({
  name: "batching server",
  init: () => [{ disk: { table: {}, latestWrites: [] }, batch: [] }],
  onMessage: {
    Request({ disk, batch }, { stamp, operation }, { from: client }) {
      const timer = batch.length === 0 ? [setTimer("tick", { afterMs: 15 })] : [];
      const old = disk.table[operation.key] ?? "";
      if (operation.f === "get")
        return [{ disk, batch: [...batch, { client, stamp, result: old }] }, ...timer];
      const latest = disk.latestWrites.find((each) => each.client === client);
      if (latest && latest.stamp >= stamp) return [{ disk, batch: [...batch, latest] }, ...timer];
      const { now, result } = write(old, operation);
      const answer = { client, stamp, result };
      const latestWrites = [...disk.latestWrites.filter((each) => each !== latest), answer];
      const table = { ...disk.table, [operation.key]: now };
      return [{ disk: { table, latestWrites }, batch: [...batch, answer] }, ...timer];
    },
  },
  onTimer: {
    tick: ({ disk, batch }) => [
      { disk, batch: [] },
      sync(),
      ...batch.map(({ client, stamp, result }) => send(client, { type: "Reply", stamp, result })),
    ],
  },
  durable: ({ disk }) => disk,
  onRestart: (disk: Disk) => [{ disk, batch: [] }],
});

type Open = { id: string; stamp: number; operation: Operation; waitMs: number };

const attempt = (open: Open) =>
  [
    open,
    send("S", { type: "Request", stamp: open.stamp, operation: open.operation }),
    setTimer("tick", { afterMs: open.waitMs }),
  ] as const;

export const client = defineRole<Open | null, Message, Timer>({
  name: "patient client",
  init: () => [null],
  onRequest: (_, { id, operation }, { clock }) =>
    attempt({ id, stamp: clock, operation: operation as Operation, waitMs: 25 }),
  onMessage: {
    Reply: (open, { stamp, result }) => (open?.stamp === stamp ? [null, reply(open.id, result)] : [open]),
  },
  onTimer: { tick: (open) => (open ? attempt({ ...open, waitMs: Math.min(2 * open.waitMs, 500) }) : [open]) },
});

type Lock = { id: string; name: string; phase: string; tickets: Record<string, number> };

const use = (operation: Operation) => send("store", { type: "Use", operation });

export const lock = defineRole<Lock, Message, Timer>({
  name: "ticket lock",
  init: () => [{ id: "", name: "", phase: "", tickets: {} }],
  onRequest(state, { id, operation }) {
    const { f, name } = operation as { f: string; name: string };
    if (f === "acquire")
      return [{ ...state, id, name, phase: "draw" }, use({ f: "append", key: `${name}/drawn`, value: "." })];
    const { [name]: ticket, ...tickets } = state.tickets;
    if (ticket === undefined) return [state, reply(id, false)];
    return [
      { id, name, phase: "leave", tickets },
      use({ f: "put", key: `${name}/serving`, value: `${ticket + 1}` }),
    ];
  },
  onMessage: {
    Result(state, { result }) {
      const { id, name, phase, tickets } = state;
      if (phase === "leave") return [state, reply(id, true)];
      if (phase === "wait")
        return [
          state,
          Number(result) === tickets[name] ? reply(id, tickets[name]) : setTimer("tick", { afterMs: 500 }),
        ];
      const drawn = { ...tickets, [name]: String(result).length - 1 };
      return [{ ...state, phase: "wait", tickets: drawn }, setTimer("tick", { afterMs: 1 })];
    },
  },
  onTimer: { tick: (state) => [state, use({ f: "get", key: `${state.name}/serving` })] },
});

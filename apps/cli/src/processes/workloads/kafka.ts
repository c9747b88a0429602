import { z } from "zod";
import { exactNumber, toJson } from "../cluster/wire.ts";
import type { Random } from "../random.ts";
import type { Settings } from "../settings.ts";
import { keyPool } from "./keys.ts";
import { anyValue, type Call, listOf, update, type Workload } from "./workload.ts";

type Offsets = Record<string, bigint>;

/** Some programs use nanoseconds as offsets, which exceed 2^53. */
const anOffset = anyValue
  .transform(toJson)
  .pipe(z.string().regex(/^-?\d{1,40}$/, "expected a whole number"))
  .transform(BigInt);

const larger = (a: bigint, b = a) => (a > b ? a : b);

const written = (offsets: Offsets) =>
  Object.fromEntries(Object.entries(offsets).map(([key, offset]) => [key, exactNumber(String(offset))]));

const commit = (offsets: Offsets) => update("commit_offsets", { offsets: written(offsets) }, offsets);

const byKey = <Item>(item: z.ZodType<Item>) =>
  z
    .record(z.string(), item)
    .nullable()
    .transform((items) => items ?? {});

const replies = {
  send: z.object({ offset: anOffset }),
  poll: z
    .object({ msgs: byKey(listOf(z.tuple([anOffset, anyValue]))) })
    .transform(({ msgs }) => [["poll", msgs]] as const),
  list: z.object({ offsets: byKey(anOffset) }).transform(({ offsets }) => offsets),
};

const list = (keys: readonly string[]) => ({
  f: "list_committed_offsets",
  fields: { keys },
  value: keys,
  reply: replies.list,
  isRead: true,
});

const keysPerFinalPoll = 8;

/** A poll may return nothing although there are messages, so the final polls try this often. */
const emptyPolls = 10;

/** Producers, and consumers that commit what they have polled. At the end, they read every log and commit one at each node. */
export function kafka(settings: Settings, random: Random): Workload {
  const keys = keyPool(settings, random);
  /** The next offset to poll, for each client and each of its keys. */
  const positions = new Map<number, Offsets>();
  /** The highest acknowledged offset of each key that a message was sent to. */
  const ends: Offsets = {};

  function nextSend() {
    const [number, msg] = keys.forWrite();
    const key = String(number);
    const reply = replies.send.transform(({ offset }) => [["send", key, [offset, msg]]] as const);
    return { f: "send", fields: { key, msg }, value: [["send", key, msg]], reply };
  }

  async function send(call: Call) {
    const operation = nextSend();
    const { key } = operation.fields;
    const sent = await call(operation);
    ends[key] = larger(ends[key] ?? -1n, sent?.[0][2][0]);
  }

  async function assign(call: Call, client: number) {
    const chosen = [...new Set([keys.forRead(), keys.forRead()].map(String))];
    const committed = await call(list(chosen));
    positions.set(client, Object.fromEntries(chosen.map((key) => [key, larger(0n, committed?.[key])])));
  }

  async function drain(call: Call, batch: readonly string[]) {
    const next = Object.fromEntries(batch.map((key) => [key, 0n]));
    let empty = 0;
    // The bound stops a node that invents messages forever.
    for (let left = 2 * batch.length * settings.maxWritesPerKey + emptyPolls; left > 0; left--) {
      if (await poll(call, next)) empty = 0;
      else if (++empty === emptyPolls || batch.every((key) => next[key]! > ends[key]!)) return;
    }
  }

  return {
    async step(call, client) {
      if (random.chance(0.5)) return send(call);
      const next = positions.get(client);
      if (next === undefined || random.chance(0.25)) return assign(call, client);
      const offsets = await poll(call, next);
      return offsets && call(commit(offsets));
    },
    async finish(call) {
      const rest = Object.keys(ends);
      while (rest.length > 0) await drain(call, rest.splice(0, keysPerFinalPoll));
      // The keys come in the order of their numbers, so the first one is among the longest logs.
      const [key, end] = Object.entries(ends).find(([, offset]) => offset >= 0n) ?? [];
      if (key === undefined) return;
      await call(commit({ [key]: end! }));
      await call(list([key]));
    },
    writes: [nextSend],
    isEventual: true,
    allowsFollowers: true,
  };
}

/** Polls from `next` and advances it. Returns the last offset of each key with new messages; null if there are none. */
async function poll(call: Call, next: Offsets): Promise<Offsets | null> {
  const offsets = written(next);
  const polled = await call({
    f: "poll",
    fields: { offsets },
    value: [["poll", offsets]],
    reply: replies.poll,
    isRead: true,
  });
  const reached: Offsets = {};
  for (const key of Object.keys(next))
    for (const [offset] of polled?.[0][1][key] ?? []) {
      if (offset < next[key]!) continue;
      reached[key] = offset;
      next[key] = offset + 1n;
    }
  return Object.keys(reached).length > 0 ? reached : null;
}

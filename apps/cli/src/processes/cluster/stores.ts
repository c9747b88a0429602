/** Maelstrom's services: three key-value stores and a source of timestamps. Each is as weak as its name allows. */
import { isDeepStrictEqual } from "node:util";
import type { Body } from "../message.ts";
import type { Random } from "../random.ts";
import { quoted, toJson } from "./wire.ts";

export type Service = (client: string, request: Body) => Body;

/** The number of writes by which a read of `seq-kv` may lag. Maelstrom keeps 32 states. */
const sequentialLag = 31;

type Note = (topic: string, text: string) => void;

export const startServices = (random: Random, note: Note = () => {}): ReadonlyMap<string, Service> =>
  new Map([
    ["lin-kv", sequentialStore(random, 0)],
    ["seq-kv", sequentialStore(random, sequentialLag)],
    ["lww-kv", lastWriteWinsStore(random, note)],
    ["lin-tso", timestampOracle()],
  ]);

const error = (code: number, text: string): Body => ({ type: "error", code, text });

/** The reply to a request, and the key's next value. A key that does not exist has the value `undefined`. */
function apply(request: Body, value: unknown): { reply: Body; next: unknown } {
  const { type, from = null, to = null } = request;
  const unchanged = (reply: Body) => ({ reply, next: value });
  if (type === "write") return { reply: { type: "write_ok" }, next: request["value"] ?? null };
  if (type !== "read" && type !== "cas")
    return unchanged(error(10, "this service supports read, write and cas"));
  if (
    type === "cas" &&
    (value === undefined ? request["create_if_not_exists"] : isDeepStrictEqual(value, from))
  )
    return { reply: { type: "cas_ok" }, next: to };
  if (value === undefined) return unchanged(error(20, "key does not exist"));
  if (type === "read") return unchanged({ type: "read_ok", value });
  return unchanged(error(22, `current value ${quoted(toJson(value))} is not ${quoted(toJson(from))}`));
}

const keyOf = ({ key }: Body): string => toJson(withSortedFields(key));

function withSortedFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withSortedFields);
  if (typeof value !== "object" || value === null || Object.getPrototypeOf(value) !== Object.prototype)
    return value;
  const fields = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(fields.map(([name, part]) => [name, withSortedFields(part)]));
}

/** A request that changes nothing may see an old version, but none older than the last one that its client saw. */
function sequentialStore(random: Random, maxLag: number): Service {
  const values = new Map<string, unknown>();
  const recentWrites: { key: string; before: unknown }[] = [];
  const seen = new Map<string, number>();
  let version = 0;
  return (client, request) => {
    const key = keyOf(request);
    const before = values.get(key);
    const lag = random.below(Math.min(maxLag, version - (seen.get(client) ?? 0)) + 1);
    const missed = recentWrites.slice(recentWrites.length - lag).find((write) => write.key === key);
    const stale = missed ? missed.before : before;
    const attempt = apply(request, stale);
    if (isDeepStrictEqual(attempt.next, stale)) {
      seen.set(client, version - lag);
      return attempt.reply;
    }
    const { reply, next } = apply(request, before);
    values.set(key, next);
    if (recentWrites.push({ key, before }) > maxLag) recentWrites.shift();
    seen.set(client, ++version);
    return reply;
  };
}

/** Each request reaches one of two replicas, which now and then agree on the later write. */
function lastWriteWinsStore(random: Random, note: Note): Service {
  const keys = new Map<string, { replicas: unknown[]; latest: unknown }>();
  return (client, request) => {
    const key = keyOf(request);
    const entry = keys.get(key) ?? { replicas: [undefined, undefined], latest: undefined };
    if (random.chance(0.25)) entry.replicas.fill(entry.latest);
    const replica = random.below(2);
    const { reply, next } = apply(request, entry.replicas[replica]);
    if (reply.type === "cas_ok" && entry.replicas[replica] === undefined)
      note(
        "create_if_not_exists",
        `${quoted(client)} created a key of lww-kv with "create_if_not_exists". Maelstrom's lww-kv ignores that field and answers with the error 20, so use "write" there.`,
      );
    if (reply.type === "write_ok" || reply.type === "cas_ok")
      keys.set(key, { replicas: entry.replicas.with(replica, next), latest: next });
    return reply;
  };
}

function timestampOracle(): Service {
  let next = 0;
  return (_, { type }) =>
    type === "ts" ? { type: "ts_ok", ts: next++ } : error(10, "this service supports only ts");
}

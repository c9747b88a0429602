/** Maelstrom's clients stay with one node and know no redirects, so that node follows redirects for them. */
import { isRecord } from "@lightcone/simulation/parts";
import type { Body, Message } from "../message.ts";
import type { Answer, ClientRequest } from "./machine.ts";
import type { Timers } from "./timers.ts";

type ProxyHost = {
  readonly self: string;
  readonly cluster: readonly string[];
  readonly timers: Timers;
  ask(node: string, request: ClientRequest): void;
  respond(to: Message, body: Body): void;
};

type Pending = { readonly message: Message; readonly request: ClientRequest; asked: string; hops: number };

/** Maelstrom's clients wait at most this long. */
const patienceMs = 5_000;

/** The pause after a round of redirects, such as during an election. */
const pauseMs = 100;

/** The node whose proxy made an id. Any node may answer a request, so the id carries the way back. */
export const originOf = (id: string): string | undefined => /@([^@]+)-\d+$/.exec(id)?.[1];

export function openProxy({ self, cluster, timers, ask, respond }: ProxyHost) {
  const pending = new Map<string, Pending>();
  const forget = (id: string) => {
    pending.delete(id);
    timers.cancel(["patience", id]);
    timers.cancel(["redirect", id]);
  };

  function follow(open: Pending, leader: unknown): void {
    const next = cluster[(cluster.indexOf(open.asked) + 1) % cluster.length]!;
    open.asked = cluster.find((node) => node === leader && node !== open.asked) ?? next;
    const again = () => ask(open.asked, open.request);
    if (++open.hops % cluster.length === 0) timers.set(["redirect", open.request.id], pauseMs, again);
    else again();
  }

  return {
    accept(message: Message): void {
      const client = `${message.src}@${self}`;
      const id = `${client}-${String(message.body["msg_id"])}`; // sessions read the number after the last hyphen
      if (pending.has(id)) return;
      const request = { id, client, operation: operationOf(message.body) };
      pending.set(id, { message, request, asked: self, hops: 0 });
      timers.set(["patience", id], patienceMs, () => forget(id));
      ask(self, request);
    },

    settle(from: string, answer: Answer): void {
      const open = pending.get(answer.id);
      if (open === undefined) return;
      if (answer.type === "refuse" && isRecord(answer.error) && "redirectTo" in answer.error) {
        if (from === open.asked) follow(open, answer.error["redirectTo"]);
        return;
      }
      forget(answer.id);
      respond(open.message, bodyOf(open.message.body, answer));
    },
  };
}

/** The course's stores have strings as keys. */
function operationOf({ type, msg_id: _id, key, ...fields }: Body): unknown {
  return {
    f: type,
    ...(key !== undefined && { key: typeof key === "string" ? key : JSON.stringify(key) }),
    ...fields,
  };
}

function bodyOf({ type, key }: Body, answer: Answer): Body {
  if (answer.type === "refuse") return { type: "error", code: 11, text: JSON.stringify(answer.error) };
  const { result } = answer;
  const ok = { type: `${String(type)}_ok` };
  if (type === "read" && key !== undefined)
    return result === null
      ? { type: "error", code: 20, text: "The key has no value." }
      : { ...ok, value: result };
  if (type === "cas" && result === false)
    return { type: "error", code: 22, text: "The key does not have that value." };
  if (type === "cas" || type === "write" || result === null) return ok;
  return { ...(isRecord(result) ? result : { value: result }), ...ok };
}

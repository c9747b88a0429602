/**
 * The counterpart of `scripted` for Spanner: each client asks the nearest replica once. A replica forwards what only a
 * leader can do.
 */
import {
  cleverClients,
  defineProtocol,
  effects,
  type ScriptLine,
  type Workload,
} from "@lightcone/simulation";
import type { Message as SpannersMessage } from "../spanner/index.ts";

/** A write of one key without a read before it, or a read of the value that the key had `agoMs` ago. */
export type Asked =
  | { readonly f: "write"; readonly key: string; readonly value: string }
  | { readonly f: "read"; readonly key: string; readonly agoMs: number };

type Message = Extract<SpannersMessage, { type: "ReadAt" | "Commit" | "Values" | "Committed" }>;
const { send, setTimer, invoke, complete } = effects<Message, "ask">();

export function spannerClients(lines: readonly ScriptLine[]): Workload {
  const lineOf = (client: string) => lines.find((line) => line.client === client)!;
  const protocol = defineProtocol<null, Message, "ask">({
    name: "client of Spanner",

    init: ({ self }) => [null, setTimer("ask", { afterMs: lineOf(self).atMs })],

    onTimer: {
      ask(state, { self, interval }) {
        const { at, operation } = lineOf(self);
        const asked = operation as Asked;
        const id = `${self}-1`;
        const nowMs = interval.latestMs;
        if (asked.f === "read") {
          const read = {
            type: "ReadAt",
            id,
            client: self,
            atMs: nowMs - asked.agoMs,
            keys: [asked.key],
          } as const;
          return [state, invoke(id, operation), send(at, read)];
        }
        const commit: Message = {
          type: "Commit",
          transaction: { id, client: self, age: nowMs },
          reads: [],
          readMs: null,
          writes: { [asked.key]: asked.value },
          coordinator: 0,
          coordinatorAt: at,
          participants: [],
        };
        return [state, invoke(id, operation), send(at, commit)];
      },
    },

    onMessage: {
      ReadAt: (state) => [state], // no node sends a request to a client
      Commit: (state) => [state],
      Values: (state, { id, values }) => [state, complete(id, "ok", values)],
      Committed: (state, { id }) => [state, complete(id, "ok", null)],
    },
  });
  return cleverClients({ clients: lines.map(({ client }) => client), protocol });
}

/**
 * The writes that clients have sent to this server (`processInternalRaftRequestOnce` in etcd's v3_server.go). The server
 * that received a write answers it, after it has applied the entry itself. So a client that stays with one server sees its
 * own writes, even with serializable reads. A server that knows no leader holds a write until it learns of one.
 */
import type { NodeId } from "@lightcone/simulation";
import { isDone } from "../raft/apply.ts";
import type { Operation } from "./operations.ts";
import { reply, type Server, setTimer, type Step, type Write } from "./server.ts";

/** How long a server holds a write: etcd's request timeout, which is 7 seconds by default. */
export const holdMs = (electionMs: number): number => 5_000 + 2 * electionMs;

/** Remembers a write that the server passes to Raft now. */
export const accept = (server: Server, id: string, client: NodeId): Server => ({
  ...server,
  writes: [...server.writes.filter((write) => write.id !== id), { id, client, held: null }],
});

/** Remembers a write until the server knows a leader, or for `forMs` at most. */
export const hold = (server: Server, id: string, client: NodeId, held: Operation, forMs: number): Step => [
  { ...server, writes: [...server.writes.filter((write) => write.id !== id), { id, client, held }] },
  setTimer("held", { afterMs: forMs }, id),
];

/** Drops the held writes that pass the test. They never reach the log. */
export function abandon(server: Server, test: (write: Write) => boolean): Server {
  const writes = server.writes.filter((write) => write.held === null || !test(write));
  return writes.length === server.writes.length ? server : { ...server, writes };
}

/** Answers the writes that this server has applied. */
export function answerWrites(server: Server): Step {
  const { sessions, writes } = server;
  if (writes.length === 0) return [server];
  const done = writes.filter(({ id, client }) => isDone(sessions, client, id));
  if (done.length === 0) return [server];
  const answers = done.flatMap(({ id, client }) =>
    sessions[client]!.id === id ? [reply(id, sessions[client]!.result)] : [],
  );
  return [{ ...server, writes: writes.filter((write) => !done.includes(write)) }, ...answers];
}

/** Whether `answerWrites` answers this request, here or elsewhere. A membership change has no result in its session. */
export const isAppliedWrite = ({ sessions }: Server, id: string): boolean =>
  Object.values(sessions).some((session) => session.id === id && session.result !== null);

/**
 * Watches (etcd's documentation, "Watch API"). A client names the revision from which it wants to know all changes. Any
 * server reports them, in order and each once; a server that has not reached that revision waits until it has. So a
 * client can switch to another server without missing a change.
 * Departures: a client repeats the request after each answer, as in etcd 2. etcd 3 has a stream.
 */
import type { KeyValue, Result } from "./operations.ts";
import { reply, type Rules, type Server, type Step, storeOf } from "./server.ts";
import { refuseRevision, type Store } from "./store.ts";

export const changesSince = ({ changes }: Store, from: number): readonly KeyValue[] =>
  changes.filter(({ modRevision }) => modRevision >= from);

/** Answers the watches whose revision the store has reached, with an error if it is already compacted. */
export function answerWatches({ watched }: Rules, server: Server): Step {
  if (server.watches.length === 0) return [server];
  const store = storeOf(server);
  const isDue = ({ from }: { readonly from: number }) => from <= store.revision;
  const due = server.watches.filter(isDue);
  if (due.length === 0) return [server];
  const told = (from: number): Result =>
    refuseRevision(store, from) ?? { revision: store.revision, changes: watched(store, from) };
  return [
    { ...server, watches: server.watches.filter((watch) => !isDue(watch)) },
    ...due.map(({ id, from }) => reply(id, told(from))),
  ];
}

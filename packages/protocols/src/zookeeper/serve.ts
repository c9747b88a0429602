/**
 * How a server serves its clients: reads from its own tree, in each client's order, and answers and events for delivered
 * transactions.
 */
import type { NodeId } from "@lightcone/simulation";
import type { Transaction } from "../zab/history.ts";
import type { Zxid } from "../zab/index.ts";
import { isAfter } from "../zab/zxid.ts";
import { isRead, type Read, type Result } from "./operations.ts";
import {
  type Connection,
  type Message,
  type Rules,
  send,
  type Server,
  type Step,
  type Waiting,
} from "./server.ts";
import { type Change, read, type Tree } from "./tree.ts";
import { fired, watchOf, type WatchEvent, withWatch } from "./watches.ts";

/** The tree after a transaction. */
export type Moment = { readonly tree: Tree; readonly zxid: Zxid };

/** A connection's next state, and the messages to its client. */
type ConnectionStep = readonly [Connection, ...Message[]];

const respond = ({ connection }: Connection, { id }: Waiting, result: Result): Message => ({
  type: "Response",
  connection,
  id,
  result,
});

function answer(from: Connection, asked: Waiting, operation: Read, { tree, zxid }: Moment): ConnectionStep {
  const found = read(tree, operation, from.session);
  const watch = operation.watch ? watchOf(operation, found, zxid) : null;
  return [{ ...from, watches: withWatch(from.watches, watch) }, respond(from, asked, { ...found, zxid })];
}

/** Answers the reads that do not wait for an earlier write of the same client, and the finished syncs without a transaction. */
function answerReads(connection: Connection, moment: Moment): ConnectionStep {
  const [next, ...others] = connection.waiting;
  if (!next) return [connection];
  const rest = { ...connection, waiting: others };
  const isSynced = next.upTo !== undefined && !isAfter(next.upTo, moment.zxid);
  if (!isRead(next.operation) && !isSynced) return [connection];
  const [after, ...told]: ConnectionStep = isRead(next.operation)
    ? answer(rest, next, next.operation, moment)
    : [rest, respond(rest, next, { zxid: moment.zxid })];
  const [last, ...more] = answerReads(after, moment);
  return [last, ...told, ...more];
}

/** Accepts a client's request. A write waits here for its answer; the caller sends it to the primary. */
export function acceptRequest(
  { readsWait }: Rules,
  connection: Connection,
  asked: Waiting,
  moment: Moment,
): ConnectionStep {
  if (!readsWait && isRead(asked.operation)) return answer(connection, asked, asked.operation, moment);
  return answerReads({ ...connection, waiting: [...connection.waiting, asked] }, moment);
}

/** Notes the transaction that a sync has to wait for. */
export function syncUpTo(connection: Connection, id: string, upTo: Zxid, moment: Moment): ConnectionStep {
  const waiting = connection.waiting.map((one) => (one.id === id ? { ...one, upTo } : one));
  return answerReads({ ...connection, waiting }, moment);
}

const eventsFor = (
  { connection }: Connection,
  zxid: Zxid,
  events: readonly WatchEvent[],
): readonly Message[] => events.map((event) => ({ type: "Event", connection, zxid, ...event }));

/** Fires the watches that this change affects. */
function fireWatches(connection: Connection, { znodes }: Change, { tree, zxid }: Moment): ConnectionStep {
  const touched = connection.watches.filter(({ path }) => path in znodes);
  if (touched.length === 0) return [connection];
  const { events, left } = fired(touched, ({ path }) => tree.znodes[path]);
  const watches = connection.watches.filter((watch) => !touched.includes(watch) || left.includes(watch));
  return [{ ...connection, watches }, ...eventsFor(connection, zxid, events)];
}

/** Tells a client that its session is open at this server, then sends the events that its watches missed. */
export function welcome(connection: Connection, { tree, zxid }: Moment): ConnectionStep {
  const { connection: number, session } = connection;
  const { events, left } = fired(connection.watches, ({ path }) => tree.znodes[path]);
  return [
    { ...connection, watches: left },
    { type: "Connected", connection: number, session },
    ...eventsFor(connection, zxid, events),
  ];
}

/** Tells a client about a transaction: first the events of its watches, then its answer, then the reads that waited for it. */
function tellAbout(
  rules: Rules,
  connection: Connection,
  { id, change }: Transaction,
  moment: Moment,
): ConnectionStep {
  const [watched, ...events] = fireWatches(connection, change as Change, moment);
  const [asked, ...others] = watched.waiting;
  const isOwn = asked?.id === id;
  const { answer } = change as Change;
  const rest = isOwn ? { ...watched, waiting: others } : watched;
  if (isOwn && isOfSession(asked)) {
    const [next, ...told]: ConnectionStep = "error" in answer ? [rest] : welcome(rest, moment);
    return [next, ...events, ...told];
  }
  const [next, ...reads] = answerReads(rest, moment);
  const response = isOwn ? [respond(next, asked, { ...answer, zxid: moment.zxid })] : [];
  return rules.watchesFirst
    ? [next, ...events, ...response, ...reads]
    : [next, ...response, ...reads, ...events];
}

const isOfSession = ({ operation: { f } }: Waiting): boolean =>
  f === "open session" || f === "resume session";

/** Whether the transaction ends the session, or refuses to continue one that has ended. */
function isOver({ session, waiting: [asked] }: Connection, { id, change }: Transaction): boolean {
  const { sessions, answer } = change as Change;
  return sessions[session] === null || (asked?.id === id && isOfSession(asked) && "error" in answer);
}

/** Tells all clients about a delivered transaction. If it ends a client's session, the server closes the connection. */
export function announce(rules: Rules, server: Server, transaction: Transaction, moment: Moment): Step {
  const connections: Record<NodeId, Connection> = {};
  const effects = Object.entries(server.connections).flatMap(([client, connection]) => {
    const isExpired = isOver(connection, transaction);
    const [next, ...told] = tellAbout(rules, connection, transaction, moment);
    if (!isExpired) connections[client] = next;
    const closed: Message = { type: "Closed", connection: connection.connection, isExpired: true };
    return [...told, ...(isExpired ? [closed] : [])].map((message) => send(client, message));
  });
  return [{ ...server, connections }, ...effects];
}

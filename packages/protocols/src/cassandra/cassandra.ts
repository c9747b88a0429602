/**
 * Cassandra — Lakshman and Malik, "Cassandra: a decentralized structured storage system", SIGOPS OSR 44(2), 2010. Later
 * changes follow the documentation of version 4.0 ("Dynamo", "Read repair", "Hints", "Repair"). Any node accepts any
 * request and coordinates it among the replicas of its key. Of two writes, the one with the later timestamp wins.
 * Left out: tables with several rows in a partition, SSTables (a node has one table, on the simulator's disk),
 * speculative retries, nodes that join, leave or are replaced, racks, the levels ANY, TWO, THREE, EACH_QUORUM,
 * LOCAL_ONE and LOCAL_SERIAL, cells with a time to live, counters, batches, indexes, truncation, snapshots, incremental
 * repair, and the empty update that SERIAL reads propose since version 4.0.
 * Departs from Cassandra: coordinators set the timestamps of writes, as drivers do today. A coordinator that times out
 * sends no answer, which tells its client as much as Cassandra's "timed out". The update of a transaction carries the
 * whole row that it has read. A repeated request counts as a new one: a write gets a later timestamp, and a transaction
 * finds its own first update.
 */
import { type Context, defineProtocol, type MessageContext, type NodeId } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { benignFaults, noDuplicates, noOmissions } from "../shared/assumptions.ts";
import { clocksWithinBounds } from "../shared/timing-assumptions.ts";
import { cassandraOptions } from "./option-rules.ts";
import { handlesOwnMessages } from "./own-messages.ts";
import { acceptor } from "./acceptor.ts";
import { compact, onCompaction, onRepair, repair, repairs } from "./anti-entropy.ts";
import { lastWritten } from "./cells.ts";
import { beat, gossip, gossips, partner } from "./gossip.ts";
import { type Operation, writtenBy } from "./operations.ts";
import { properties } from "./properties.ts";
import { coordinatesReads, onAnswer, read } from "./reads.ts";
import { replica } from "./replica.ts";
import {
  type Cassandra,
  type Durable,
  finished,
  type Heartbeats,
  type Message,
  type Of,
  type Options,
  type Rules,
  setTimer,
  type State,
  type Step,
  sync,
  type Timer,
} from "./state.ts";
import { begin, onRow, proposer, unfinished } from "./transactions.ts";
import { coordinatesWrites, hinted, write } from "./writes.ts";
import { label, view } from "./view.ts";

const hourMs = 3_600_000;

export const standard: Options = {
  dataCenters: null,
  replicationFactor: 3,
  consistency: "QUORUM",
  commitLog: "periodic",
  commitLogMs: 10_000,
  readRepair: "blocking",
  readsAsk: "enough",
  timeoutMs: 2_000,
  gossipMs: 1_000,
  phiThreshold: 8,
  hintWindowMs: 3 * hourMs,
  gcGraceMs: 10 * 24 * hourMs,
  compactionMs: hourMs,
  repairMs: 7 * 24 * hourMs,
};

export const standardRules: Rules = {
  winner: lastWritten,
  isEnough: (answers, enough) => answers >= enough,
  isLive: (ageMs, gcGraceMs) => ageMs < gcGraceMs,
  readsWaitForDisk: true,
  mayPromise: (ballot, promised) => ballot > promised,
  mayAccept: (ballot, promised) => ballot >= promised,
  unfinished,
  mayTryAgain: (accepts) => accepts === 0,
};

const highestGeneration = (heartbeats: Heartbeats): number =>
  Object.keys(heartbeats).reduce(
    (highest, node) => Math.max(highest, heartbeats[node]!.generation),
    -Infinity,
  );

/**
 * The Cassandra store. Each operation may choose its own consistency level.
 *
 * @example
 * simulate(cassandra(), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 *   workload: scripted([
 *     { client: "Ann", atMs: 10, at: "A", operation: { f: "write", key: "cart", value: "milk" } },
 *     { client: "Bob", atMs: 100, at: "C", operation: { f: "read", key: "cart", consistency: "ONE" } },
 *   ]),
 *   until: { timeMs: 200 },
 * });
 */
export function cassandra(given: Partial<Options> = {}, rules: Rules = standardRules) {
  checkRules("cassandra", rules, standardRules);
  const options: Options = { ...standard, ...checkedOptions("cassandra", given, cassandraOptions) };
  const self: Cassandra = { options, rules };
  const logSoon = setTimer("commitLog", { afterMs: options.commitLogMs });

  const start = (durable: Durable, { self: node }: Context): Step => {
    const { generation, ...kept } = durable;
    const heartbeats = { [node]: { generation: generation + 1, version: 0 } };
    const state: State = { ...kept, pending: {}, heartbeats, arrivals: {}, down: [] };
    const log = options.commitLog === "periodic" ? [logSoon] : [];
    return [state, beat(self), ...log, compact(self), repair(self)];
  };

  return handlesOwnMessages(
    defineProtocol<State, Message, Timer>({
      name: "Cassandra",
      view,
      label,
      assumes: { ...benignFaults, ...noDuplicates, ...noOmissions, ...clocksWithinBounds },

      init: (context) => start({ table: {}, acceptors: {}, hints: [], generation: 0 }, context),

      onRequest(state, { id, operation }, context) {
        const asked = operation as Operation;
        const { key, consistency: level = options.consistency } = asked;
        if (id in state.pending) return [state];
        const isRead = asked.f === "read" || asked.f === "members";
        if (asked.f === "cas" || (isRead && level === "SERIAL"))
          return begin(self, state, { id, operation: asked, above: 0 }, context);
        if (isRead) return read(self, state, { id, operation: asked, level }, context);
        const nowMs = context.clock;
        const row = writtenBy(asked, { timestamp: asked.timestamp ?? Math.round(1_000 * nowMs), nowMs })!;
        return write(self, state, { id, key, row, level }, context);
      },

      onMessage: {
        ...replica(self),
        ...acceptor(self),
        ...coordinatesWrites(self),
        ...coordinatesReads(self),
        ...proposer(self),
        ...gossips(self),
        ...repairs(self),

        Data(state, message: Of<"Data">, { from }: MessageContext) {
          const { id, round, row } = message;
          const pending = state.pending[id];
          if (pending?.doing !== "read") return onRow(self, state, message, from);
          if (pending.round !== round) return [state];
          return onAnswer(self, state, id, { ...pending, rows: { ...pending.rows, [from]: row } });
        },
      },

      onTimer: {
        timeout(state, context) {
          const { key: id } = context;
          const pending = state.pending[id];
          const next = pending?.doing === "write" ? hinted(self, state, id, pending, context) : state;
          return finished(next, id);
        },

        again(state, context) {
          const { key: id } = context;
          const waiting = state.pending[id];
          if (waiting?.doing !== "wait") return [state];
          const { operation, ballot } = waiting;
          return begin(self, state, { id, operation, above: ballot }, context);
        },

        gossip: (state, context) => gossip(self, state, context),
        commitLog: (state) => [state, sync(), logSoon],
        compaction: (state, context) => onCompaction(self, state, context),
        repair: (state, context) => onRepair(self, state, context),
      },

      onChoice: { partner: (state, chosen: NodeId) => partner(state, chosen) },

      durable: ({ table, acceptors, hints, heartbeats }): Durable => ({
        table,
        acceptors,
        hints,
        generation: highestGeneration(heartbeats),
      }),
      onRestart: (durable: Durable, context) => start(durable, context),

      ...properties,
    }),
  );
}

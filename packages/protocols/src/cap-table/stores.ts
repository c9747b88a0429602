/** The stores and their modes: the requests that a client sends, and how to find the value in an answer. */
import {
  type HistoryEvent,
  type NodeId,
  type Protocol,
  scripted,
  type ScriptLine,
  simulate,
  type SimulateOptions,
  type Value,
  type Workload,
} from "@lightcone/simulation";
import { cassandra, type Level } from "../cassandra/index.ts";
import { dynamo } from "../dynamo/index.ts";
import { dynamodb } from "../dynamodb/index.ts";
import { isLeading } from "../dynamodb/lease.ts";
import { etcd } from "../etcd/index.ts";
import { preferenceList, ringOf } from "../hash-ring/index.ts";
import { isLeading as leadsGroup } from "../spanner/group.ts";
import { spanner } from "../spanner/index.ts";
import { zookeeper } from "../zookeeper/index.ts";
import { spannerClients } from "./spanner-clients.ts";
import { zookeeperClients } from "./zookeeper-clients.ts";

export const nodes: readonly NodeId[] = ["A", "B", "C", "D", "E"];

/** The nodes that have a copy, if a store keeps three of them. */
export const replicas: readonly NodeId[] = ["A", "B", "C"];

/** A key that these replicas store. The rings of Cassandra and Dynamo are the same. */
const key = Array.from({ length: 1_000 }, (_, i) => `key ${i}`).find((name) =>
  preferenceList(ringOf(nodes), name, replicas.length).every((node) => replicas.includes(node)),
)!;

export type Mode = {
  readonly store: string;
  readonly mode: string;
  readonly read: unknown;
  /** `before` is the value that the writer believes to be current. */
  readonly write: (value: string, before: string | null) => unknown;
  /** The values in the answer to a read. */
  readonly found: (result: Value) => readonly Value[];
  /** The time from which on the store serves requests. */
  readonly readyMs: number;
  readonly play: (
    lines: readonly ScriptLine[],
    options: Omit<SimulateOptions, "nodes" | "workload">,
  ) => Played;
};

export type Played = {
  readonly history: readonly HistoryEvent[];
  /** The leader at the end, or null. Only for runs that keep their trace. */
  readonly leader: () => NodeId | null;
};

type Tagged = { readonly type: string };
type Clients = (lines: readonly ScriptLine[]) => Workload;

/**
 * Runs a protocol and finds its leader. The properties are checked in the protocol's own tests; here they would take
 * most of the time.
 */
const player =
  <State, Message extends Tagged, Timer extends string>(
    { always: _, onStep: __, monitors: ___, sometimes: ____, ...protocol }: Protocol<State, Message, Timer>,
    leads: (state: State) => boolean = () => false,
    clients: Clients = (lines) => scripted(lines),
  ): Mode["play"] =>
  (lines, options) => {
    const run = simulate(protocol as Protocol<State, Message, Timer>, {
      ...options,
      nodes,
      workload: clients(lines),
    });
    const isLeader = ({ state }: { readonly state: State | null }) => state !== null && leads(state);
    return {
      history: run.history,
      leader: () => run.worldAt(run.trace.length - 1).nodes.find(isLeader)?.id ?? null,
    };
  };

const cassandraAt = (consistency: Level): Mode => ({
  store: "Cassandra",
  mode: consistency,
  read: { f: "read", key, consistency },
  write: (value, before) =>
    consistency === "SERIAL"
      ? { f: "cas", key, from: before, to: value }
      : { f: "write", key, value, consistency },
  found: (value) => [value],
  readyMs: 100,
  play: player(cassandra()),
});

const dynamodbReading = (mode: string, strong: boolean): Mode => ({
  store: "DynamoDB",
  mode,
  read: { f: "get", key, strong },
  write: (value) => ({ f: "put", key, value }),
  found: (value) => [value],
  readyMs: 1_000,
  play: player(dynamodb(), ({ replicas }) => Object.values(replicas).some(isLeading)),
});

const zookeeperReading = (mode: string, read: unknown): Mode => ({
  store: "ZooKeeper",
  mode,
  read,
  write: (data) => ({ f: "set", path: "/x", data }),
  found: (result) => [(result as { readonly data: Value }).data],
  readyMs: 1_000,
  play: player(
    zookeeper({ znodes: { "/x": null }, patienceMs: 1_000 }),
    ({ role }) => role.is === "leading",
    zookeeperClients,
  ),
});

const etcdReading = (mode: string, serializable: boolean): Mode => ({
  store: "etcd",
  mode,
  read: { f: "get", key, serializable },
  write: (value) => ({ f: "put", key, value }),
  found: (result) => [(result as { readonly found: { readonly value: Value } }).found.value],
  readyMs: 3_000,
  play: player(etcd(), ({ role }) => role === "leader"),
});

const spannerReading = (mode: string, agoMs: number): Mode => ({
  store: "Spanner",
  mode,
  read: { f: "read", key, agoMs },
  write: (value) => ({ f: "write", key, value }),
  found: (values) => Object.values(values as Readonly<Record<string, Value>>),
  readyMs: 1_500,
  play: player(spanner({ groups: 1, groupOf: () => 0 }), leadsGroup, spannerClients),
});

export const modes: readonly Mode[] = [
  ...(["ONE", "QUORUM", "ALL", "SERIAL"] as const).map(cassandraAt),
  {
    store: "Dynamo",
    mode: "sloppy quorum, 2 of 3",
    read: { f: "get", key },
    write: (value) => ({ f: "put", key, value }),
    found: (result) => (result as { readonly values: readonly Value[] }).values,
    readyMs: 100,
    play: player(dynamo()),
  },
  dynamodbReading("eventual read", false),
  dynamodbReading("strong read", true),
  zookeeperReading("read", { f: "get", path: "/x" }),
  zookeeperReading("sync, then read", [{ f: "sync" }, { f: "get", path: "/x" }]),
  etcdReading("serializable read", true),
  etcdReading("linearizable read", false),
  spannerReading("read of a second ago", 1_000),
  spannerReading("strong read", 0),
];

/** Random trials of etcd: clients send all kinds of requests, and administrators change members and leaders. */
import { checkLinearizability } from "@lightcone/checkers";
import { closedLoop, type HistoryEvent, type NodeId } from "@lightcone/simulation";
import { etcd } from "../../src/etcd/etcd.ts";
import type { Operation } from "../../src/etcd/operations.ts";
import type { Server, Timer } from "../../src/etcd/server.ts";
import type { Message } from "../../src/raft/index.ts";
import { administration, type Drawn, drawnOptions } from "../raft/trials.ts";
import type { Declaration } from "../trials/declaration.ts";
import { linearizable } from "./properties.ts";
import { specification } from "./specification.ts";

type Make = (said: string, n: number) => Operation;

/** A mix of all operations, on two keys and one lease. */
export const requests = (ofLease: readonly Make[]): readonly Make[] => [
  () => ({ f: "get", key: "x" }),
  () => ({ f: "get", key: "y" }),
  (value) => ({ f: "put", key: "x", value }),
  (value) => ({ f: "put", key: "y", value, lease: 1 }),
  () => ({ f: "delete", key: "x" }),
  ...ofLease,
  (_, n) => ({ f: "get", key: "x", revision: n }),
  (_, n) => ({ f: "compact", revision: n - 4 }),
  (value) => ({
    f: "txn",
    compare: [{ key: "x", target: "version", is: "=", than: 0 }],
    then: [{ f: "put", key: "x", value }],
    else: [
      { f: "put", key: "y", value },
      { f: "get", key: "x" },
    ],
  }),
];

const isOfStore = ({ client }: HistoryEvent): boolean => client !== "admin";

export const trials: Declaration<Drawn, Server, Message, Timer> = {
  name: "etcd",
  sizes: [1, 3, 5],
  excludes: {},
  // A leader always checks that it has a quorum (`raftConfig` in etcd's server/etcdserver/bootstrap.go), and it adds
  // an empty entry when it is elected (`becomeLeader` in its raft.go). Reads ask a quorum (documentation, "etcd API
  // guarantees"). Users can turn off only PreVote ("Configuration options").
  options: (draws, setting) => ({
    ...drawnOptions(draws, setting),
    checkQuorum: true,
    noop: true,
    reads: "readIndex",
  }),
  protocol: (options) => etcd(options),
  asks(draws, { nodes, roundTripMs }, options) {
    const isAdministered = draws.chance(0.5);
    const wishes = Array.from({ length: 6 }, () => administration(draws, nodes, options));
    const ttlMs = roundTripMs * draws.whole(5, 50);
    const mix = requests([(_, n) => (n < 3 ? { f: "grant", ttlMs } : { f: "keep alive", lease: 1 })]);
    return closedLoop({
      clients: ["c1", "c2", "c3", ...(isAdministered ? ["admin"] : [])],
      operations: 6,
      think: { betweenMs: [0, roundTripMs * draws.oneOf([1, 2, 10])] },
      timeoutMs: roundTripMs * draws.whole(10, 20),
      retries: 100_000,
      mix: mix.map((make) => ({
        operation: (n: number, client: NodeId) =>
          client === "admin" ? wishes[n - 1] : make(`${client} ${n}`, n),
      })),
    });
  },
  wrong: ({ history }) =>
    checkLinearizability(specification, history.filter(isOfStore)).kind === "ok"
      ? null
      : `not so: ${linearizable}`,
  answersWithinMs: (_, { electionMs: [, longestMs] }) => 50 * longestMs,
};

/** The cluster as the checks see it: through the answer's facts, and never through its state or messages. */
import { type RaftFacts, type RaftServer, readRaftFacts } from "lightcone/checkers/raft";
import type { NodeView, Protocol, Run } from "lightcone/simulation";

export type Answer = {
  readonly raft: Protocol<unknown, { type: string }, string>;
  readonly facts: (state: unknown) => RaftFacts;
  /** Set by the last stage: see scope.ts. */
  readonly judgesSnapshots?: boolean;
};

/** The facts of a server at one moment. */
export type Cluster = (node: string) => RaftServer;

/** The stages promise this much time for an election, an answer or catching up. */
export const deadlineMs = 5_000;

export const clusterOf =
  ({ facts }: Answer, nodes: readonly NodeView<unknown>[]): Cluster =>
  (node) =>
    readRaftFacts(facts(nodes.find(({ id }) => id === node)!.state));

export const lastNodes = (run: Run) => run.worldAt(run.metrics.events - 1).nodes;

/** The leader of a group whose other members are followers in its term. */
export function leaderOf(cluster: Cluster, group: readonly string[]): string | undefined {
  const leader = group.find((node) => cluster(node).role === "leader");
  if (leader === undefined) return undefined;
  const { term } = cluster(leader);
  const follows = (server: RaftServer) => server.role === "follower" && server.term === term;
  return group.every((node) => node === leader || follows(cluster(node))) ? leader : undefined;
}

export const describeRoles = (cluster: Cluster, group: readonly string[]): string =>
  group.map((node) => `${node} is a ${cluster(node).role} in term ${cluster(node).term}`).join(", ");

export const staysBehind = (cluster: Cluster, node: string, index: number): string =>
  `Entry ${index} is committed, but after 5 seconds with a working network ${node} has committed only up to index ${cluster(node).commitIndex}.`;

/** A request as its client made it, such as `write("x", 1)`. */
export function describeRequest({ history }: Run, id: string): string {
  const request = history.find((event) => event.id === id);
  if (request === undefined) return "its request";
  const { f, ...values } = request.operation as { f: string };
  return `${f}(${Object.values(values)
    .map((value) => JSON.stringify(value))
    .join(", ")})`;
}

export const read = (key: string) => ({ f: "read", key });
export const write = (key: string, value: unknown) => ({ f: "write", key, value });
export const cas = (key: string, from: unknown, to: unknown) => ({ f: "cas", key, from, to });

/** Writes to different keys, which keeps a history easy to check even if none of them is answered. */
export const writes = (prefix: string, count: number) =>
  Array.from({ length: count }, (_, i) => write(`${prefix}${i + 1}`, i + 1));

/** JavaScript counts 0 and "" as false, but they are values and keys like any other. */
export const falsyWrites = [write("zero", 0), write("", "")];
export const falsyReads = [read("zero"), read("")];

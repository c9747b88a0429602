/** The cases for replicated systems. */
import { trueTime } from "@lightcone/simulation";
import * as bitcoin from "../../src/bitcoin/index.ts";
import * as etcd from "../../src/etcd/index.ts";
import * as pbft from "../../src/pbft/index.ts";
import * as raft from "../../src/raft/index.ts";
import * as spanner from "../../src/spanner/index.ts";
import { mutants as bitcoinMutants } from "../bitcoin/mutants.ts";
import { mutants as cassandraMutants } from "../cassandra/mutants.ts";
import { stage as cassandraStage } from "../cassandra/scene.ts";
import { mutants as dynamoMutants } from "../dynamo/mutants.ts";
import { stage as dynamoStage } from "../dynamo/scene.ts";
import { mutants as dynamodbMutants } from "../dynamodb/mutants.ts";
import { stage as dynamodbStage } from "../dynamodb/scene.ts";
import { mutants as etcdMutants } from "../etcd/mutants.ts";
import { mutants as multiPaxosMutants } from "../multi-paxos/mutants.ts";
import { stage as multiPaxosStage } from "../multi-paxos/scene.ts";
import { mutants as pbftMutants } from "../pbft/mutants.ts";
import { oneCrash } from "../raft/one-crash.ts";
import { symmetry } from "../raft/symmetry.ts";
import { mutants as spannerMutants } from "../spanner/mutants.ts";
import { mutants as tcpMutants } from "../tcp/mutants.ts";
import { stage as tcpStage } from "../tcp/scene.ts";
import { mutants as zabMutants } from "../zab/mutants.ts";
import { stage as zabStage, oneAfterTheOther } from "../zab/scene.ts";
import { mutants as zookeeperMutants } from "../zookeeper/mutants.ts";
import { stage as zookeeperStage } from "../zookeeper/scene.ts";
import { anyOrder, asking, built, type Case, type Cases, type Setup } from "./case.ts";

/** A protocol and its mutants in a small scene, and the mutants in their own scenes too. */
const inScenes = <Scene, Rules>(
  stage: (scene: Scene, rules?: Rules) => Setup,
  small: NoInfer<Scene>,
  mutants: Readonly<
    Record<string, { readonly rules: NoInfer<Rules>; readonly scene: NoInfer<Scene> | null }>
  >,
): Case => ({
  ...stage(small),
  mutants: built(mutants, ({ rules, scene }) => ({
    ...stage(small, rules),
    ...(scene && { own: stage(scene, rules) }),
  })),
});

/** A protocol and its mutants in one scene. */
const staged = <Rules>(
  stage: (rules?: Rules) => Setup,
  mutants: Readonly<Record<string, { readonly rules: Rules }>>,
): Case => ({ ...stage(), mutants: built(mutants, ({ rules }) => stage(rules)) });

export const systems: Readonly<Record<string, Cases>> = {
  bitcoin: (size) => ({
    Bitcoin: inScenes(bitcoin.stage, { blocks: { A: 1, B: size }, pays: 30 }, bitcoinMutants),
  }),
  cassandra(size) {
    const write = { f: "write", key: "x", value: "new", timestamp: 1 } as const;
    const scene = { asks: { c1: [write, { f: "read", key: "x" } as const] }, crashes: size };
    return { Cassandra: inScenes(cassandraStage, scene, cassandraMutants) };
  },
  dynamo(size) {
    const scene = {
      asks: { c1: { f: "put", key: "k", value: "x", context: [] } },
      options: { N: 2 },
      timers: ["patience", "gossip"],
      timeouts: 1 + size,
    } as const;
    return { Dynamo: inScenes(dynamoStage, scene, dynamoMutants) };
  },
  dynamodb(size) {
    const scene = {
      asks: { c1: { f: "put", key: "x", value: 1 } },
      at: "A",
      ballots: [1],
      timeouts: 2 + size,
    } as const;
    return { DynamoDB: staged((rules) => dynamodbStage(scene, rules), dynamodbMutants) };
  },
  etcd(size) {
    const options = anyOrder(2, 1 + size, {}, asking({ f: "put", key: "x", value: "new" }));
    return { etcd: staged((rules) => ({ protocol: etcd.etcd({}, rules), options }), etcdMutants) };
  },
  "multi-paxos"(size) {
    const scene = {
      ballots: [1, 2].slice(0, 1 + size),
      asks: size > 0 ? {} : { c1: { f: "write", value: "x" } },
    };
    return { "Multi-Paxos": inScenes(multiPaxosStage, scene, multiPaxosMutants) };
  },
  pbft: (size) => ({
    PBFT: staged((rules) => pbft.equivocation({ replicas: 3, traitors: ["A"] }, rules), pbftMutants),
    ...(size > 0 && { "PBFT, four replicas": pbft.equivocation({ replicas: 4, traitors: ["A"] }) }),
  }),
  raft(size) {
    const among = (nodes: number) =>
      oneCrash({ nodes, terms: 1, elections: 1, restarts: nodes < 3 || size > 0 });
    const mutants = built(raft.mutants, ({ rules, scene }) => ({
      protocol: raft.raft({}, rules),
      options: among(2),
      own: raft.stage(scene, rules),
    }));
    return {
      Raft: { protocol: raft.raft(), options: among(3), mutants, symmetry },
    };
  },
  spanner(size) {
    const workload = spanner.transactions({
      clients: 1,
      operations: 1,
      mix: [{ f: "transaction", adds: { x: -10, y: 10 } }],
    });
    const options = anyOrder(2, 2 + size, { clocks: trueTime({ baseMs: 4 }) }, { workload });
    return {
      Spanner: staged((rules) => ({ protocol: spanner.spanner({}, rules), options }), spannerMutants),
    };
  },
  tcp: (size) => ({
    TCP: inScenes(tcpStage, { users: { A: { bytes: 1 + size } }, timeouts: 0 }, tcpMutants),
  }),
  zab: (size) => ({
    Zab: inScenes(zabStage, { leaders: oneAfterTheOther("A"), clients: size }, zabMutants),
  }),
  zookeeper(size) {
    const asks = [
      { f: "set", path: "/x", data: 1 },
      { f: "get", path: "/x" },
    ] as const;
    const scene = { znodes: { "/x": 0 }, at: { c1: "A" }, asks: { c1: asks }, moves: { c1: size } };
    return { ZooKeeper: staged((rules) => zookeeperStage(scene, rules), zookeeperMutants) };
  },
};

/**
 * DynamoDB — Elhemali et al., "Amazon DynamoDB: A scalable, predictably performant, and fully managed NoSQL database
 * service", USENIX ATC 2022; transactions after Idziorek et al., "Distributed transactions at scale in Amazon
 * DynamoDB", USENIX ATC 2023. Despite its name it is not Dynamo: each partition has a leader, and a write is
 * acknowledged when two of three logs contain it.
 * Left out: separate request routers (every node is one), and their cache of the partition map; sort keys, indexes,
 * streams, backups, archived logs, global tables; deletions (a put of null keeps the item); automatic splits; single
 * writes that could go before a prepared transaction (they are refused); followers that ask one another before they
 * replace a leader; global admission control, except for the model in `admission.ts`.
 * Departs from the papers, which do not describe how a partition's replicas change: see `partitions.ts`. One replica is
 * replaced at a time, and the next one only after the others have their items.
 */
import {
  type Context,
  defineProtocol,
  type MessageContext,
  type NodeId,
  type TimerContext,
} from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { noJumps } from "../shared/timing-assumptions.ts";
import { andThen } from "../shared/and-then.ts";
import { cached } from "../shared/cached.ts";
import { multiPaxos, standardRules as paxosRules } from "../multi-paxos/index.ts";
import { dynamodbOptions } from "./option-rules.ts";
import { nextWait } from "./retries.ts";
import { afterPause, leases } from "./lease.ts";
import { firstPartitions } from "./partitions.ts";
import { properties } from "./properties.ts";
import { beat, repairing, stuckIn } from "./repair.ts";
import { among, beatOf, begin, isDone, newReplica, runPaxos, withReplica } from "./replication.ts";
import { forward, type Route, route } from "./requests.ts";
import {
  cancelTimer,
  type Durable,
  type DynamoDB,
  listOf,
  type Message,
  type Of,
  type Operation,
  type Options,
  type PaxosStep,
  type Request,
  type Rules,
  send,
  type Server,
  setTimer,
  type Step,
  tableOf,
  type Timer,
} from "./state.ts";
import { apply, machine } from "./table.ts";
import { transactions } from "./transactions.ts";
import { label, view } from "./view.ts";

export const standard: Options = {
  partitions: [""],
  patienceMs: [150, 300],
  heartbeatMs: 50,
  missedBeats: 10,
  copyMs: 10_000,
  hasLogReplicas: true,
  capacity: null,
};

export const standardRules: Rules = {
  paxos: paxosRules,
  leases,
  logged: (_, request) => request,
  looksTwice: true,
  apply,
};

/**
 * How often a request may be forwarded: to a replica of an ended partition, to a replica of its successor, and to the
 * leader.
 */
const hops = 3;
const beatsBetweenLooks = 10;

/**
 * One replicated partition of DynamoDB.
 *
 * @example
 * simulate(dynamodb(), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 *   workload: closedLoop({
 *     clients: 1,
 *     operations: 2,
 *     retries: 9,
 *     mix: [{ operation: (n: number) => (n === 1 ? { f: "put", key: "x", value: 1 } : { f: "get", key: "x" }) }],
 *   }),
 *   until: { timeMs: 3_000 },
 * }).history;
 */
export function dynamodb(given: Partial<Options> = {}, rules: Rules = standardRules) {
  checkRules("dynamodb", rules, standardRules);
  const options: Options = { ...standard, ...checkedOptions("dynamodb", given, dynamodbOptions) };
  const { patienceMs, heartbeatMs } = options;
  const log = multiPaxos(
    { machine: { ...machine, apply: rules.apply as typeof machine.apply }, patienceMs, heartbeatMs },
    { ...rules.paxos, isDone: (results, id) => rules.paxos.isDone(results, id) && isDone(results, id) },
  );
  const partitionsOfCluster = (cluster: readonly NodeId[]) => firstPartitions(cluster, options.partitions);
  const self: DynamoDB = {
    options,
    rules,
    log,
    firstPartitions: cached(partitionsOfCluster),
  };
  const ask = (server: Server, id: string, request: Request, context: Context) =>
    route(self, server, { id, request, hops }, context);
  const coordinator = transactions(self, ask);
  const keeper = repairing(self);

  /** Wraps handlers so that a node first checks whether it was paused, because its leases may be over. */
  const checkingPauses = <Handlers extends object>(handlers: Handlers): Handlers =>
    Object.fromEntries(
      Object.entries(handlers).map(([name, handle]) => [
        name,
        // The context is the second argument of a timer's handler, and the third of a message's.
        (server: Server, second: unknown, third?: unknown): Step =>
          (handle as (...all: unknown[]) => Step)(
            withoutOldLeases(server, (third ?? second) as Context),
            second,
            third,
          ),
      ]),
    ) as Handlers;
  const withoutOldLeases = (server: Server, context: Context): Server => {
    let now = server;
    for (const replica of listOf(server.replicas)) {
      const next =
        replica.paxos.role.is === "leader" ? afterPause(replica, context.clock, heartbeatMs) : replica;
      if (next !== replica) now = withReplica(now, next);
    }
    return now;
  };

  function durableParts(replicas: Server["replicas"]) {
    const kept: Record<string, Durable["replicas"][string]> = {};
    for (const { partition, beginning, paxos } of listOf(replicas))
      kept[partition.id] = { partition, beginning, paxos: rules.paxos.keeps(paxos) };
    return kept;
  }
  const onDisk = cached(durableParts);

  return defineProtocol<Server, Message, Timer>({
    name: "DynamoDB",
    view,
    label,
    assumes: { ...benignFaults, ...noJumps },

    init: (context) =>
      self
        .firstPartitions(context.cluster)
        .filter(({ replicas }) => replicas.includes(context.self))
        .reduce<Step>(
          (step, partition) =>
            andThen(step, (server) => begin(self, server, partition, { items: {}, results: {} })),
          [{ ended: {}, replicas: {}, transactions: {} }],
        ),

    onRequest(given, { id, operation }, context) {
      const server = withoutOldLeases(given, context);
      const asked = operation as Operation;
      return asked.f === "transact write" || asked.f === "transact get"
        ? coordinator.begin(server, id, asked, context)
        : ask(server, id, asked, context);
    },

    onMessage: checkingPauses({
      ...keeper.onMessage,
      Ask: (server: Server, { type: _, ...asked }: Of<"Ask">, context: MessageContext) =>
        route(self, server, asked, context, true),
      Tell: coordinator.Tell,
      Paxos(server: Server, { of, message }: Of<"Paxos">, context: MessageContext) {
        const replica = server.replicas[of];
        if (!replica) return [server, send(context.from, { type: "Unknown", of })];
        const handle = log.onMessage[message.type] as (...given: unknown[]) => PaxosStep;
        const { from } = context;
        return runPaxos(self, server, of, context, (paxos) =>
          handle(paxos, message, among(replica.partition, context, from)),
        );
      },
    }),

    onTimer: checkingPauses({
      patience(server: Server, context: TimerContext): Step {
        const replica = server.replicas[context.key]!;
        const { items, successors } = tableOf(replica);
        if (successors) return [server];
        if (!items) return [server, setTimer("patience", { betweenMs: patienceMs }, context.key)];
        return runPaxos(self, server, context.key, context, (paxos) =>
          log.onTimer.patience(paxos, among(replica.partition, context)),
        );
      },

      heartbeat(server: Server, context: TimerContext): Step {
        const { [context.key]: replica } = server.replicas;
        if (!replica || tableOf(replica).successors) return [server, cancelTimer("heartbeat", context.key)];
        const wait = nextWait(replica.wait, replica.paxos);
        const waited = wait === replica.wait ? server : withReplica(server, { ...replica, wait });
        const log = beatOf(self, replica.partition, context, wait);
        return andThen(runPaxos(self, waited, context.key, context, log), (after) =>
          andThen(beat(self, after, after.replicas[context.key]!, context), (next) =>
            unstick(next, context.key, context),
          ),
        );
      },

      copy: keeper.copy,
      transaction: coordinator.again,
    }),

    onChoice: { replica: (server, to: Route) => forward(server, to) },

    durable: ({ ended, replicas }): Durable => ({ ended, replicas: onDisk(replicas) }),
    onRestart: ({ ended, replicas }: Durable) => [
      {
        ended,
        replicas: Object.fromEntries(Object.entries(replicas).map(([id, kept]) => [id, newReplica(kept)])),
        transactions: {},
      },
      ...Object.keys(replicas)
        .filter((id) => !(id in ended))
        .map((id) => setTimer("patience", { betweenMs: patienceMs }, id)),
    ],

    ...properties,
  });

  /** From time to time the leader looks for transactions whose coordinator is gone. */
  function unstick(server: Server, of: string, context: Context): Step {
    const replica = server.replicas[of]!;
    if (replica.lease.beats % beatsBetweenLooks !== 0) return [server];
    const [next, stuck] = stuckIn(replica);
    return stuck.reduce<Step>(
      (step, id) => andThen(step, (after) => coordinator.recover(after, id, context)),
      [withReplica(server, next)],
    );
  }
}

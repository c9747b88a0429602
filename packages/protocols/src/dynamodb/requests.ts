/**
 * A request finds its partition, and then the leader or, for an eventually consistent read, any replica — Elhemali et
 * al. (2022).
 */
import type { Context } from "@lightcone/simulation";
import { isUnderWay } from "../multi-paxos/leader.ts";
import { proposerOf } from "../paxos/ballot.ts";
import { unitsOf } from "./admission.ts";
import { isLeased, isLeading } from "./lease.ts";
import { type Partition, partitionOf, replaced, split } from "./partitions.ts";
import { among, answer, mayReplace, runPaxos, withReplica } from "./replication.ts";
import {
  choose,
  type DynamoDB,
  listOf,
  type Replica,
  type Request,
  send,
  type Server,
  type Step,
  tableOf,
} from "./state.ts";
import { itemOf } from "./table.ts";

/** A request with the node that it goes to. If there are several possible nodes, chance decides. */
export type Route = {
  readonly to: string;
  readonly id: string;
  readonly request: Request;
  readonly hops: number;
};

export function route(
  dynamodb: DynamoDB,
  server: Server,
  { id, request, hops }: Omit<Route, "to">,
  context: Context,
  isForwarded = false,
): Step {
  const known = [
    ...dynamodb.firstPartitions(context.cluster),
    ...listOf(server.replicas).map((replica) => replica.partition),
  ];
  const partition = partitionOf(known, server.ended, request.key);
  const replica = server.replicas[partition.id];
  const forwardTo = (to: readonly string[], cost = 1): Step =>
    hops < cost || to.length === 0
      ? [server] // the client or coordinator asks again
      : [
          server,
          choose(
            "replica",
            to.map((node): Route => ({ to: node, id, request, hops: hops - cost })),
          ),
        ];
  const others = partition.replicas.filter((node) => node !== context.self);

  if (request.f === "get" && !request.strong) {
    if (!replica || !tableOf(replica).items) return forwardTo(others);
    return admit(dynamodb, server, replica, id, request, (next) => [
      next,
      ...answer(id, itemOf(tableOf(replica), request.key).value),
    ]);
  }
  // A node that no longer has the partition knows its successor. This is progress, and does not count as a hop.
  if (!replica) return forwardTo(others, isForwarded ? 0 : 1);
  if (isLeading(replica)) return serveAsLeader(dynamodb, server, replica, id, request, context);
  const leader = proposerOf(replica.paxos.promised, partition.replicas);
  return forwardTo(leader === null || leader === context.self ? [] : [leader]);
}

/** Checks the partition's capacity. Requests beyond it are refused at once, and do not wait. */
function admit(
  { options }: DynamoDB,
  server: Server,
  replica: Replica,
  id: string,
  request: Request,
  then: (server: Server) => Step,
): Step {
  // A request that was already performed only gets its answer again. A refusal would say that it never happened.
  if (options.capacity === null || id in replica.paxos.replica.results) return then(server);
  const isOfTransaction = request.f !== "get" && request.f !== "put";
  const cost = isOfTransaction
    ? 0
    : unitsOf(request.f, { strong: request.f === "get" && request.strong === true });
  if (cost > replica.units) return [server, ...answer(id, { refused: "throttled" })];
  return then(withReplica(server, { ...replica, units: replica.units - cost }));
}

/** Handles a request at the leader, if it has its lease. It answers reads itself, and everything else goes into the log. */
function serveAsLeader(
  dynamodb: DynamoDB,
  server: Server,
  replica: Replica,
  id: string,
  request: Request,
  context: Context,
): Step {
  if (!isLeased(dynamodb.rules, replica)) return [server];
  const item = itemOf(tableOf(replica), request.key);
  if (request.f === "get" || request.f === "look") {
    const { value, version, prepared } = item;
    const seen = request.f === "get" ? value : { value, version, isPrepared: prepared !== null };
    return admit(dynamodb, server, replica, id, request, (next) => [next, ...answer(id, seen)]);
  }
  // The answer comes when the command is chosen. Another proposal would cost each disk another write, and slow disks
  // would never catch up.
  if (isUnderWay(replica.paxos, id)) return [server];
  const propose = (operation: unknown) => (next: Server) =>
    runPaxos(dynamodb, next, replica.partition.id, context, (paxos) =>
      dynamodb.log.onRequest!(paxos, { id, operation }, among(replica.partition, context)),
    );
  if (request.f === "split") return propose(endWith(split(replica.partition, request.key)))(server);
  if (request.f === "move") {
    const error = moveError(replica, request, context);
    const isKnown = id in replica.paxos.replica.results;
    if (error !== null && !isKnown) return [server, ...answer(id, { refused: error })];
    if (!isKnown && !mayReplace(replica, request.from, context.self)) return [server]; // another replica still waits for its items
    return propose(endWith(replaced(replica.partition, request.from, request.to)))(server);
  }
  const logged = dynamodb.rules.logged(item, request);
  return admit(
    dynamodb,
    server,
    replica,
    id,
    request,
    propose(logged.f === "put" ? { ...logged, atMs: context.clock } : logged),
  );
}

/**
 * The reason to refuse a move, or null. Two replicas on one node would count twice. If only the new node has one, the
 * move is already done.
 */
function moveError(
  { partition: { replicas } }: Replica,
  { from, to }: Extract<Request, { f: "move" }>,
  { cluster }: Context,
): string | null {
  if (!cluster.includes(to)) return `there is no node ${to}`;
  if (replicas.includes(from)) return replicas.includes(to) ? `${to} has a replica already` : null;
  return replicas.includes(to) ? null : `${from} has no replica`;
}

export const endWith = (successors: readonly Partition[]) => ({ f: "end", successors }) as const;

export const forward = (server: Server, { to, ...asked }: Route): Step => [
  server,
  send(to, { type: "Ask", ...asked }),
];

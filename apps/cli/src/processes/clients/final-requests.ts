import type { Cluster } from "../cluster/cluster.ts";
import { type Context, sleep } from "../context.ts";
import type { Operation, Workload } from "../workloads/workload.ts";
import { Client, isServed, type Completion } from "./client.ts";
import type { History } from "./history.ts";

type Failure = Exclude<Completion<unknown>, { type: "ok" }> & {
  readonly f: string;
  readonly attempts: number;
};

/** Performs the operations that `next` makes until one succeeds. */
type Insist = <Result>(next: () => Operation<Result>) => Promise<Result | undefined>;
type Round = (insist: Insist) => Promise<unknown>;

const temporarilyUnavailable = 11;
const minAttempts = 3;

/** The checker counts a difference between final reads as a violation only if it lasts for a second. */
const minPauseMs = 1100;

/** Asks every node once more, now that nothing is broken. A node that still does not serve fails the test. */
export async function finalRequests(cluster: Cluster, history: History, workload: Workload): Promise<void> {
  const { context, nodes } = cluster;
  const { finish, writes = [], allowsFollowers = false } = workload;
  const clients = nodes.map((node) => new Client(cluster, history, node));
  const finishAll: Round = (insist) => finish((operation) => insist(() => operation));
  await askAll(clients, finishAll, allowsFollowers, cluster);
  // An update with an unknown outcome may have taken effect between two reads. If so, the nodes agree after a pause.
  if (history.counts.info > 0 && workload.haveReadsDiffered?.()) {
    await sleep(Math.max(minPauseMs, context.settings.recoveryMs), context.signal);
    await askAll(clients, finishAll, allowsFollowers, cluster);
  }
  // A flawless run gives no reason to doubt the writes, and more of them would change its messages per operation.
  if (history.faults.length === 0 && history.counts.ok === history.counts.invoke) return;
  // The writes come after the reads of all nodes, which need not show them.
  const writeAll: Round = async (insist) => {
    for (const write of writes) await insist(write);
  };
  await askAll(clients, writeAll, true, cluster);
}

async function askAll(
  clients: readonly Client[],
  round: Round,
  allowsFollowers: boolean,
  cluster: Cluster,
): Promise<void> {
  const { context } = cluster;
  const failures = await Promise.all(clients.map((client) => finishAt(client, round, context)));
  for (const [index, failure] of failures.entries()) {
    if (failure === null || context.signal.aborted) continue;
    const { node } = clients[index]!;
    const { f, code, error, attempts } = failure;
    if (allowsFollowers && code === temporarilyUnavailable && failures.includes(null)) {
      context.note(
        `follower ${node.name}`,
        `${node.name} refused its final requests as temporarily unavailable. That is allowed, because another node served them.`,
      );
      continue;
    }
    const why =
      typeof error === "string"
        ? `The last one got no reply within ${context.settings.timeoutMs / 1000} s (--timeout). ${cluster.misdirectedReply() ?? "The node may wait for a message that never comes, or it does not flush its reply."}`
        : `The last one got the error ${code} (${error.filter(Boolean).join(": ")}).`;
    const message = `${node.name} makes no progress: at the end, without any fault, ${attempts} "${f}" requests in a row failed.\n${why}`;
    context.fail("no-progress", node.name, message);
  }
}

/** Repeats each request that fails, for as long as the node may take to recover. */
async function finishAt(client: Client, round: Round, context: Context): Promise<Failure | null> {
  const { recoveryMs } = context.settings;
  let failure: Failure | null = null;
  const insist: Insist = async (next) => {
    const deadlineMs = context.nowMs() + recoveryMs;
    for (let attempts = 1; failure === null && !context.signal.aborted; attempts++) {
      const operation = next();
      const outcome = await client.perform(operation, true);
      if (outcome.type === "ok") return outcome.value;
      if (isServed(operation, outcome)) break;
      if (attempts >= minAttempts && context.nowMs() >= deadlineMs)
        failure = { ...outcome, f: operation.f, attempts };
      else await sleep(Math.min(10 * 2 ** attempts, 1000, recoveryMs), context.signal);
    }
    return undefined;
  };
  await round(insist);
  return failure;
}

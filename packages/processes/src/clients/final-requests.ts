import type { Cluster } from "../cluster/cluster.ts";
import { type Context, sleep } from "../context.ts";
import type { Call, Workload } from "../workloads/workload.ts";
import { Client, isServed, type Outcome } from "./client.ts";
import type { History } from "./history.ts";

type Failure = Exclude<Outcome<unknown>, { type: "ok" }> & { readonly f: string; readonly attempts: number };

const temporarilyUnavailable = 11;
const minAttempts = 3;

/** Asks every node once more, now that nothing is broken. A node that still does not serve fails the test. */
export async function finalRequests(cluster: Cluster, history: History, workload: Workload): Promise<void> {
  const { context, nodes } = cluster;
  const failures = await Promise.all(
    nodes.map((node) => finishAt(new Client(cluster, history, node), workload, context)),
  );
  for (const [index, failure] of failures.entries()) {
    if (failure === null || context.signal.aborted) continue;
    const node = nodes[index]!;
    const { f, code, error, attempts } = failure;
    if (workload.allowsFollowers && code === temporarilyUnavailable && failures.includes(null)) {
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
async function finishAt(client: Client, workload: Workload, context: Context): Promise<Failure | null> {
  const { recoveryMs } = context.settings;
  let failure: Failure | null = null;
  const insist: Call = async (operation) => {
    const deadlineMs = context.nowMs() + recoveryMs;
    for (let attempts = 1; failure === null && !context.signal.aborted; attempts++) {
      const outcome = await client.perform(operation, true);
      if (outcome.type === "ok") return outcome.value;
      if (isServed(operation, outcome)) break;
      if (attempts >= minAttempts && context.nowMs() >= deadlineMs)
        failure = { ...outcome, f: operation.f, attempts };
      else await sleep(Math.min(10 * 2 ** attempts, 1000, recoveryMs), context.signal);
    }
    return undefined;
  };
  await workload.finish(insist);
  return failure;
}

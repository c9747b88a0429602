/**
 * Replaces a workload with random operations by a script, so that single operations can be removed while the others
 * stay the same.
 */
import { executionOf, type NodeId, type Run, type Workload } from "@lightcone/simulation";
import { chooseNode, followScript, isRecord, type Script } from "@lightcone/simulation/parts";

/**
 * The operations that clients invoked in a run, as a script; null if the run has no clients, or clients with their own
 * protocol.
 */
export function recordedScript(run: Run): Script | null {
  const { workload, clients, nodes } = run.options;
  if (!workload || workload.client) return null;
  const { timeoutMs, retries, at, entries } = workload;
  const lines = clients.flatMap((client, place) =>
    invocationsOf(run, client).map((event) => ({
      client,
      atMs: event.at / 1000,
      at: chooseNode(at === "each" ? place : at, 0, nodes, entries),
      operation: event.operation,
    })),
  );
  return { lines, patienceMs: timeoutMs, retries, inTurn: true, ...(entries && { entries }) };
}

/**
 * The same script, with each request sent to the node that the client first asked in the run. A client that was
 * redirected keeps asking the leader, and not its own node. Null if that changes no line.
 */
export function withRecordedNodes(script: Script, run: Run): Script | null {
  const { envelopes, messages, nodes } = executionOf(run, { limit: run.metrics.events });
  const asked = new Map<unknown, NodeId>();
  for (const { message, to } of envelopes) {
    const body = messages[message];
    if (isRecord(body) && body["type"] === "Request" && !asked.has(body["id"]))
      asked.set(body["id"], nodes[to]!);
  }
  const ids = run.options.clients.flatMap((client) => invocationsOf(run, client).map(({ id }) => id));
  const lines = script.lines.map((line, place) => ({ ...line, at: asked.get(ids[place]) ?? line.at }));
  return lines.some(({ at }, place) => at !== script.lines[place]!.at) ? { ...script, lines } : null;
}

const invocationsOf = ({ history }: Run, client: NodeId) =>
  history.filter((event) => event.kind === "invoke" && event.client === client);

/** Clients that follow a script; null if the script is empty. */
export const workloadFrom = (script: Script): Workload | null =>
  script.lines.length > 0 ? followScript(script) : null;

/** Clients that did not rest would fill a long stall with retries. */
export const withRestsOf = (former: Workload | undefined, workload: Workload): Workload =>
  former?.rests ? { ...workload, rests: former.rests } : workload;

import { setImmediate } from "node:timers/promises";
import type { Cluster } from "../cluster/cluster.ts";
import { type Context, sleep } from "../context.ts";
import { randomOf } from "../random.ts";
import type { Call, Workload } from "../workloads/workload.ts";
import { Client } from "./client.ts";
import { type History, maxHistoryBytes } from "./history.ts";

/** Gives turns to idle clients at the requested rate, until the signal or a limit. Then it waits for their replies. */
export async function generateLoad(
  cluster: Cluster,
  history: History,
  workload: Workload,
  signal: AbortSignal,
): Promise<void> {
  const { context, nodes } = cluster;
  const { settings } = context;
  if (settings.ratePerSecond === 0) return void (await sleep(settings.timeLimitMs, signal));
  const random = randomOf(settings.seed, "load");
  const idle = Array.from({ length: settings.clients }, (_, index) => index);
  const calls = idle.map((index) => callOf(new Client(cluster, history, nodes[index % nodes.length]!)));
  let wake = () => {};
  const nextIdle = () => new Promise<void>((resolve) => (wake = resolve));
  let dueMs = context.nowMs();
  while (!signal.aborted && history.counts.invoke < settings.operationLimit) {
    if (history.bytes > maxHistoryBytes) {
      context.note(
        "history",
        `The requests ended early, because the history had reached ${maxHistoryBytes / 2 ** 20} MB.`,
      );
      break;
    }
    const client = idle.splice(random.below(idle.length), 1)[0]!;
    void workload.step(calls[client]!, client).then(() => {
      idle.push(client);
      return wake();
    });
    // The schedule makes up for late timers, but not for the time in which all clients were busy.
    dueMs = Math.max(dueMs, context.nowMs() - 50) + (2000 * random.fraction()) / settings.ratePerSecond;
    const waitMs = dueMs - context.nowMs();
    await (waitMs > 0 ? sleep(Math.min(waitMs, settings.timeLimitMs), signal) : setImmediate());
    if (idle.length === 0) await nextIdle();
  }
  while (idle.length < calls.length) await nextIdle();
  if (signal.aborted && !context.signal.aborted) noteLowRate(context, history.counts.invoke);
}

/** A lower rate changes the messages per operation. Under faults, or by chance in a short test, it is no surprise. */
function noteLowRate(context: Context, sent: number): void {
  const { ratePerSecond, timeLimitMs, faults } = context.settings;
  const planned = Math.round((ratePerSecond * timeLimitMs) / 1000);
  if (faults.length === 0 && planned >= 100 && sent < 0.75 * planned)
    context.note(
      "rate",
      `The clients sent only ${sent} of the ${planned} requests that --rate asks for. Each one waits for its reply, so raise --concurrency, unless the machine is too busy.`,
    );
}

const callOf =
  (client: Client): Call =>
  async (operation) => {
    const outcome = await client.perform(operation);
    return outcome.type === "ok" ? outcome.value : undefined;
  };

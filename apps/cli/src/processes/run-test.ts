import { getHeapStatistics } from "node:v8";
import type { ProcessTrace } from "@lightcone/diagrams/reports";
import { finalRequests } from "./clients/final-requests.ts";
import { History } from "./clients/history.ts";
import { generateLoad } from "./clients/load.ts";
import { Cluster } from "./cluster/cluster.ts";
import { injectFaults } from "./cluster/faults.ts";
import { Context, type Problem, sleep, type Caller } from "./context.ts";
import { randomOf } from "./random.ts";
import { type Statistics, statisticsOf } from "./report/statistics.ts";
import { effectsOf, type FaultEffect } from "./report/struck-faults.ts";
import type { Settings } from "./settings.ts";
import { workloads } from "./workloads/workloads.ts";

/** What happened in a test. Its history has not been judged yet. */
export type Recording = {
  readonly settings: Settings;
  /** The lines of Maelstrom's history, as JSON. */
  readonly history: readonly string[];
  /** Whether the test got as far as the end of its final requests. */
  readonly isComplete: boolean;
  readonly problem: Problem | null;
  readonly notes: readonly string[];
  readonly statistics: Statistics;
  readonly faultEffects: readonly FaultEffect[];
  readonly trace: ProcessTrace;
};

type Test = { readonly cluster: Cluster; readonly history: History; phase: string };

/** Runs a workload against real processes. All of them have ended when the promise settles. */
export async function runTest(settings: Settings, caller: Caller): Promise<Recording> {
  const context = new Context(settings, caller);
  const test: Test = { cluster: new Cluster(context), history: new History(), phase: "Starting the nodes" };
  const { cluster, history } = test;
  const watcher = setInterval(() => watch(test), 100);
  try {
    watch(test);
    await runPhases(test);
  } finally {
    clearInterval(watcher);
    await cluster.stop();
  }
  const { problem } = context;
  const { network, nodes } = cluster;
  const statistics = statisticsOf(history, network.counts);
  if (problem?.cause !== "flood" && network.counts.all > 100_000 + 1000 * history.counts.invoke)
    context.note(
      "flood",
      "The nodes flooded the network with over 1,000 messages per operation. Look for a loop that sends without waiting.",
    );
  return {
    settings,
    history: history.lines,
    isComplete: problem === null ? !caller.signal.aborted : problem.cause === "no-progress",
    problem,
    notes: [...context.notes.values()].filter((note) => !problem?.message.includes(note)),
    statistics,
    faultEffects: effectsOf(settings.faults, history, network.hits),
    trace: {
      nodes: nodes.map(({ name, log }) => ({ name, log: log.items() })),
      messages: network.trace.items(),
      hasAllMessages: network.trace.isComplete,
      operations: history.operations,
      faults: history.faults,
    },
  };
}

async function runPhases(test: Test): Promise<void> {
  const { cluster, history } = test;
  const { settings, signal } = cluster.context;
  const workload = workloads[settings.workload](settings, randomOf(settings.seed, "workload"));
  await cluster.start();
  if (signal.aborted) return;

  test.phase = "Running";
  const running = new AbortController();
  void sleep(settings.timeLimitMs, signal).then(() => running.abort());
  await Promise.all([
    generateLoad(cluster, history, workload, running.signal).then(() => running.abort()),
    injectFaults(cluster, history, running.signal),
  ]);
  if (history.counts.invoke === 0) return;

  test.phase = `Waiting ${settings.recoveryMs / 1000} s for the nodes to converge`;
  if (workload.isEventual) await sleep(settings.recoveryMs, signal);
  test.phase = "Sending the final requests";
  await finalRequests(cluster, history, workload);
}

/** Reports the progress, and guards the one thing without a limit of its own: the data in the services. */
function watch({ cluster: { context }, history, phase }: Test): void {
  const { ok, fail, info } = history.counts;
  const active = history.faults.filter(({ untilMs }) => untilMs === null).map(({ text }) => `; ${text}`);
  context.caller.onStatus(
    history.counts.invoke === 0
      ? phase
      : `${phase}: ${ok} succeeded, ${fail} failed, ${info} unknown${active.join("")}`,
  );
  const heap = getHeapStatistics();
  if (heap.used_heap_size > 0.7 * heap.heap_size_limit)
    context.fail(
      "flood",
      null,
      "The nodes flooded the test with more data than fits in its memory. Store less in the services, or run a shorter test.",
    );
}

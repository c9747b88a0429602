import { join } from "node:path";
import { examine } from "@lightcone/histories/examine";
import type { Caller } from "../../src/processes/context.ts";
import { type Result, resultOf, runTest } from "../../src/processes/index.ts";
import type { Settings } from "../../src/processes/settings.ts";

export const caller: Caller = {
  cwd: join(import.meta.dirname, "fixtures"),
  signal: new AbortController().signal,
  onStatus() {},
  onLog() {},
};

export const neverMs = 600_000;

/** One client and a fixed number of operations, so that a busy machine gives the same history. */
export const settingsOf = (args: readonly string[], changes: Partial<Settings> = {}): Settings => ({
  program: process.execPath,
  args,
  workload: "echo",
  nodes: ["n0", "n1"],
  clients: 1,
  seed: 1,
  timeLimitMs: neverMs,
  operationLimit: 80,
  ratePerSecond: 1e6,
  timeoutMs: neverMs,
  initTimeoutMs: neverMs,
  recoveryMs: 0,
  latencyMs: 0,
  latencyDistribution: "constant",
  topology: "grid",
  faults: [],
  faultIntervalMs: neverMs,
  keyCount: 2,
  maxTransactionLength: 4,
  maxWritesPerKey: 16,
  logs: { stderr: false, sent: false, received: false },
  ...changes,
});

export async function tested(args: readonly string[], changes: Partial<Settings> = {}): Promise<Result> {
  const recording = await runTest(settingsOf(args, changes), caller);
  const { isComplete, history, settings } = recording;
  const report = isComplete
    ? examine(history.join("\n"), { file: "test", workload: settings.workload })
    : null;
  return resultOf(recording, report);
}

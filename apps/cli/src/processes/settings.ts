import type { WorkloadName } from "@lightcone/histories/examine";

export const faultNames = ["partition", "kill", "pause", "loss", "duplicate"] as const;
export const topologyNames = ["grid", "line", "total", "tree", "tree2", "tree3", "tree4"] as const;
export const latencyDistributions = ["constant", "uniform", "exponential"] as const;

export type FaultName = (typeof faultNames)[number];

/** The settings of one test. `lightcone test --help` describes the option behind each of them. */
export type Settings = {
  readonly program: string;
  readonly args: readonly string[];
  readonly workload: WorkloadName;
  readonly nodes: readonly string[];
  readonly clients: number;
  readonly seed: number;
  readonly timeLimitMs: number;
  readonly operationLimit: number;
  readonly ratePerSecond: number;
  readonly timeoutMs: number;
  readonly initTimeoutMs: number;
  readonly recoveryMs: number;
  readonly latencyMs: number;
  readonly latencyDistribution: (typeof latencyDistributions)[number];
  readonly topology: (typeof topologyNames)[number];
  readonly faults: readonly FaultName[];
  readonly faultIntervalMs: number;
  readonly keyCount: number;
  readonly maxTransactionLength: number;
  readonly maxWritesPerKey: number;
  readonly logs: { readonly stderr: boolean; readonly sent: boolean; readonly received: boolean };
};

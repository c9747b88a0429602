import type { WorkloadResults } from "@lightcone/histories/examine";
import type { History } from "../clients/history.ts";

type Messages = { readonly all: number; readonly servers: number };

export type Statistics = {
  readonly operations: History["counts"];
  readonly operationsByKind: History["kinds"];
  /** `servers` counts those among nodes and services. */
  readonly messages: Messages;
  readonly messagesPerOperation: Messages | null;
  /** Of the operations that succeeded. */
  readonly latencyMs: {
    readonly median: number;
    readonly p95: number;
    readonly p99: number;
    readonly max: number;
  } | null;
};

const rounded = (value: number) => Math.round(value * 100) / 100;

export function statisticsOf(
  { counts, kinds, operations }: Pick<History, "counts" | "kinds" | "operations">,
  messages: Messages,
): Statistics {
  const succeeded = operations.filter(({ type }) => type === "ok");
  const latencies = Float64Array.from(succeeded, ({ sinceMs, untilMs }) => untilMs - sinceMs).sort();
  const at = (percent: number) => rounded(latencies[Math.ceil((percent * latencies.length) / 100) - 1]!);
  const each = (count: number) => rounded(count / counts.invoke);
  return {
    operations: counts,
    operationsByKind: kinds,
    messages,
    messagesPerOperation:
      counts.invoke === 0 ? null : { all: each(messages.all), servers: each(messages.servers) },
    latencyMs: latencies.length === 0 ? null : { median: at(50), p95: at(95), p99: at(99), max: at(100) },
  };
}

const n = (value: number) => value.toLocaleString("en-US");

/** The statistics as pairs of a label and a text. */
export function statisticsRows(
  { operations, operationsByKind, messagesPerOperation: each, latencyMs }: Statistics,
  stable: WorkloadResults["stableLatencyMs"],
): (readonly [string, string])[] {
  if (each === null) return [];
  const { invoke, ok, fail, info } = operations;
  const kinds = Object.entries(operationsByKind).map(([f, kind]) => `${f} ${n(kind.ok)} of ${n(kind.sent)}`);
  return [
    ["Operations", `${n(invoke)} (${n(ok)} succeeded, ${n(fail)} failed, ${n(info)} unknown)`],
    ["Succeeded", kinds.sort().join(", ")],
    ["Messages", `${n(each.servers)} per operation between servers, ${n(each.all)} with those of clients`],
    [
      "Latency",
      latencyMs === null
        ? "no operation succeeded"
        : `median ${n(latencyMs.median)} ms, 95% ${n(latencyMs.p95)} ms, 99% ${n(latencyMs.p99)} ms, maximum ${n(latencyMs.max)} ms`,
    ],
    ...(stable
      ? [["Stable latency", `median ${n(stable.median)} ms, maximum ${n(stable.max)} ms`] as const]
      : []),
  ];
}

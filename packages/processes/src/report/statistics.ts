import type { History } from "../clients/history.ts";

type Messages = { readonly all: number; readonly servers: number };

export type Statistics = {
  readonly operations: History["counts"];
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
  { counts, operations }: Pick<History, "counts" | "operations">,
  messages: Messages,
): Statistics {
  const succeeded = operations.filter(({ type }) => type === "ok");
  const latencies = Float64Array.from(succeeded, ({ sinceMs, untilMs }) => untilMs - sinceMs).sort();
  const at = (percent: number) => rounded(latencies[Math.ceil((percent * latencies.length) / 100) - 1]!);
  const each = (count: number) => rounded(count / counts.invoke);
  return {
    operations: counts,
    messages,
    messagesPerOperation:
      counts.invoke === 0 ? null : { all: each(messages.all), servers: each(messages.servers) },
    latencyMs: latencies.length === 0 ? null : { median: at(50), p95: at(95), p99: at(99), max: at(100) },
  };
}

/** The statistics as pairs of a label and a text. */
export function statisticsRows({
  operations,
  messagesPerOperation: each,
  latencyMs,
}: Statistics): [string, string][] {
  if (each === null) return [];
  const { invoke, ok, fail, info } = operations;
  const n = (value: number) => value.toLocaleString("en-US");
  return [
    ["Operations", `${n(invoke)} (${n(ok)} succeeded, ${n(fail)} failed, ${n(info)} unknown)`],
    ["Messages", `${n(each.servers)} per operation between servers, ${n(each.all)} with those of clients`],
    [
      "Latency",
      latencyMs === null
        ? "no operation succeeded"
        : `median ${n(latencyMs.median)} ms, 95% ${n(latencyMs.p95)} ms, 99% ${n(latencyMs.p99)} ms, maximum ${n(latencyMs.max)} ms`,
    ],
  ];
}

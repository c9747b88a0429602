/** A test says nothing about a fault that it was asked for, but that never struck. */
import { counted } from "@lightcone/base";
import type { Report, WorkloadCheck } from "@lightcone/histories/examine";
import type { History } from "../clients/history.ts";
import type { Network } from "../cluster/network.ts";
import type { FaultName, Settings } from "../settings.ts";

/** What one kind of fault did in a run. */
export type FaultEffect = {
  readonly kind: FaultName;
  readonly hasStruck: boolean;
  /** How often it began. */
  readonly count: number;
  /** The messages that it dropped or copied; null for a kill or a pause. */
  readonly messages: number | null;
};

export function effectsOf(
  kinds: readonly FaultName[],
  { faults, operations }: Pick<History, "faults" | "operations">,
  hits: Network["hits"],
): FaultEffect[] {
  return kinds.map((kind) => {
    const own = faults.filter((fault) => fault.kind === kind);
    const messages = kind === "kill" || kind === "pause" ? null : hits[kind];
    const hasHitMessage = messages !== null && messages > 0;
    const hasMetRequest = () =>
      own.some(({ sinceMs, untilMs }) =>
        operations.some((each) => each.untilMs >= sinceMs && each.sinceMs <= (untilMs ?? Infinity)),
      );
    const hasStruck = {
      // Nodes that need no messages, such as generators of ids, prove themselves by serving during a partition.
      partition: () => hasHitMessage || hasMetRequest(),
      kill: () => own.length > 0,
      pause: hasMetRequest,
      loss: () => hasHitMessage,
      duplicate: () => hasHitMessage,
    }[kind]();
    return { kind, hasStruck, count: own.length, messages };
  });
}

export function effectText({ kind, hasStruck, count, messages }: FaultEffect): string {
  if (!hasStruck) return `? ${kind} never struck`;
  return `${count} × ${kind}${messages === null ? "" : ` (hit ${counted(messages, "message")})`}`;
}

function whyIdle({ kind, count, messages }: FaultEffect, settings: Settings): string {
  if (messages !== null && settings.nodes.length < 2)
    return `It affects only messages between nodes, but there is one node. Raise --node-count, or remove ${kind} from --nemesis.`;
  const limits = settings.operationLimit === Infinity ? "--time-limit" : "--operations and --time-limit";
  if (count === 0)
    return `The requests ended before the fault began. Raise ${limits}, or lower --nemesis-interval.`;
  return kind === "loss" || kind === "duplicate"
    ? `The fault hit no message between two nodes. Raise --rate or ${limits}. If the nodes never write to each other, remove ${kind} from --nemesis.`
    : "No request was under way while the fault lasted. Raise --rate or --nemesis-interval.";
}

/** The report with an untested check for each fault that never struck. */
export function withIdleFaults(report: Report, effects: readonly FaultEffect[], settings: Settings): Report {
  const idle = effects
    .filter(({ hasStruck }) => !hasStruck)
    .map((effect): WorkloadCheck => ({
      name: effect.kind,
      outcome: "unknown",
      text: whyIdle(effect, settings),
      untested: [`the fault ${effect.kind}`],
    }));
  if (report.kind !== "checked" || report.workload === undefined || idle.length === 0) return report;
  return {
    ...report,
    ...(report.outcome === "valid" && { outcome: "unknown", why: idle[0]!.text }),
    workload: { ...report.workload, checks: [...report.workload.checks, ...idle] },
  };
}

import { Mistake, type NodeId, type Run } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { Failure } from "../finding.ts";
import { standstillIn, tellingEvent } from "./standstill.ts";

/** Who waited in vain, and since when. */
export type StallDetails = {
  /** The client that got no answer, or the server that stayed behind. */
  readonly node: NodeId;
  /** When the wait began. It lasts until the run ends. Default 0. */
  readonly sinceMs?: number;
  /** Default "no progress". */
  readonly reason?: string;
  /** The number of the last useful event, if `says` already tells it. Its causes are listed. */
  readonly event?: number | undefined;
  /** As in `testService`. */
  readonly supplied?: readonly string[];
};

/**
 * Like `fails`, for a scenario's `wrong` that misses some progress. It adds the clues of `testService`: who leads, where
 * the logs differ, the last useful event, and the timers and messages that are missing.
 *
 * @example
 * testService(ping(), {
 *   workload: null,
 *   harsh: [],
 *   seeds: 1,
 *   untilMs: 500,
 *   wrong: (run) => (run.metrics.delivered > 100 ? null : stalled(run, "B gets too few pings.", { node: "B" })),
 * });
 */
export function stalled(run: Run, says: string, details: StallDetails): Failure {
  const rules = {
    node: "any",
    sinceMs: "number",
    reason: "text",
    event: "number",
    supplied: "list",
  } as const;
  checkedOptions("stalled", details, rules);
  const { node, sinceMs = 0, reason = "no progress", event, supplied = [] } = details;
  if (!run.names.includes(node))
    throw new Mistake(`stalled({ node }) is ${JSON.stringify(node)}: give one of ${run.names.join(", ")}.`);
  const since = Math.round(1000 * sinceMs);
  const stall = { client: node, since, at: Math.max(since, Math.round(1000 * run.options.untilMs)) };
  const clues = standstillIn(run, stall, { supplied, tellsLastEvent: event === undefined });
  return new Failure(
    [says, ...clues].join(" "),
    { reason, event: event ?? tellingEvent(run, stall, supplied) },
    reason,
    { told: { headline: says, clues: clues.join(" "), isStall: event === undefined } },
  );
}

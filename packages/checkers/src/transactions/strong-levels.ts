/**
 * Levels that also respect the order of each client, or real time. They reduce to Adya's levels: if one transaction must
 * precede another, both append to a list of their own, and the first one reads that it came first.
 */
import type { HistoryEvent, Meter, Value } from "@lightcone/simulation";
import { callOf } from "../specifications/specification.ts";
import { type Attempt, precedes, transactionsOf } from "./attempts.ts";
import { checkSteps } from "./check-steps.ts";
import { baseLevels, type StrongLevel } from "./levels.ts";
import type { TransactionOptions } from "./options.ts";
import type { Dependency, LevelFinding, TransactionVerdict } from "./verdict.ts";

const ORDER_KEY = "\0order ";

/** Decides a strong level. `plain` is the verdict of `checkTransactions` on the same history. */
export function checkStrongLevel(
  level: StrongLevel,
  events: readonly HistoryEvent[],
  plain: TransactionVerdict,
  options: TransactionOptions = {},
  meter: Meter | null = null,
): LevelFinding {
  const [base, strict] = [baseLevels[level], plain.levels["strict-serializable"]];
  if (strict.kind === "holds") return strict;
  if (plain.levels[base].kind === "violated") return plain.levels[base];
  if (plain.workload === "bank" || plain.workload === "whole-set")
    return {
      kind: "unknown",
      why: `This level needs transactions with steps. Check the level ${base} instead.`,
    };
  const isSession = level !== "strong-snapshot-isolation";
  const { levels, anomalies } = checkSteps(withOrder(events, isSession), options, meter);
  if (levels[base].kind !== "violated") return levels[base];
  const cycle = anomalies.find(({ rulesOut }) => rulesOut.includes(base))?.cycle ?? [];
  const reason = ({ key, from, to, why }: Dependency) =>
    typeof key === "string" && key.startsWith(ORDER_KEY)
      ? `${from} committed before ${isSession ? `its client began ${to}` : `${to} began`}.`
      : why;
  const claim = `No execution at this level respects ${isSession ? "the order of each client" : "real time"}.`;
  return {
    kind: "violated",
    why: [claim, ...cycle.slice(0, 20).map(reason), ...(cycle.length > 20 ? ["…"] : [])].join(" "),
  };
}

function withOrder(events: readonly HistoryEvent[], isSession: boolean): HistoryEvent[] {
  const attempts = transactionsOf(events).filter(({ outcome }) => outcome !== "failed");
  const owners = new Map<number | null, { readonly attempt: Attempt; readonly steps: Value[] }>();
  for (const attempt of attempts) {
    const owner = { attempt, steps: [] };
    owners.set(attempt.invoked, owner).set(attempt.returned, owner);
  }
  const frontiers = new Map<string, readonly Attempt[]>(); // the commits that precede no other commit so far
  events.forEach(({ kind, client }, place) => {
    const owner = owners.get(place);
    if (owner === undefined) return;
    const scope = isSession ? client : "";
    const frontier = frontiers.get(scope) ?? [];
    if (kind === "ok")
      frontiers.set(scope, [...frontier.filter((each) => !precedes(each, owner.attempt)), owner.attempt]);
    else
      for (const { invoked } of frontier) {
        const key = `${ORDER_KEY}${invoked} ${place}`;
        owners.get(invoked)!.steps.push(["append", key, 1], ["r", key, [1]]);
        owner.steps.push(["append", key, 2]);
      }
  });
  return events.map((event, place) => {
    const [steps, call] = [owners.get(place)?.steps, callOf(event.operation)];
    if (steps === undefined) return event;
    const planned = call?.["value"] as readonly Value[];
    const result =
      event.kind === "ok" ? [...((event.result ?? planned) as readonly Value[]), ...steps] : null;
    return { ...event, operation: { ...call, value: [...planned, ...steps] }, result };
  });
}

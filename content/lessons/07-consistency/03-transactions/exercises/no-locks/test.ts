import { fails, judge } from "lightcone/checkers/judge";
import { checkTransactions, verdictSummary } from "lightcone/checkers/transactions";
import { runSchedule } from "lightcone/protocols/isolation";

/** True if the history of a schedule has the anomaly; otherwise what it has instead. */
const _has = (schedule: string, anomaly: string) => {
  const { history, waited } = runSchedule(schedule, { level: "no isolation" });
  const verdict = checkTransactions(history);
  if (verdict.anomalies.some(({ names }) => names.includes(anomaly))) return true;
  const isUndecided = Object.values(verdict.levels).some(({ kind }) => kind === "unknown");
  const reason = verdict.anomalies.length > 0 ? "another" : isUndecided ? "undecided" : "none";
  const waits = waited.length > 0 ? ` ${waited.join(" and ")} had to wait for a lock.` : "";
  return fails(verdictSummary(verdict) + waits, { reason });
};

judge({
  "dirtyWrites shows G0": () => _has(dirtyWrites, "G0"),
  "ownWrite shows an internal inconsistency": () => _has(ownWrite, "internal inconsistency"),
});

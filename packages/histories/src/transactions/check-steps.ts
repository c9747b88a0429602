import { counted } from "@lightcone/base";
import type { HistoryEvent, Meter } from "@lightcone/simulation";
import { countsOf, transactionsOf } from "./attempts.ts";
import { findCycles } from "./cycles/find-cycles.ts";
import { Findings } from "./findings.ts";
import { infer } from "./inference/infer.ts";
import { levelFindings, provedFinding } from "./level-findings.ts";
import type { IsolationLevel, StrongLevel } from "./levels.ts";
import type { TransactionOptions } from "./options.ts";
import { decideOrder } from "./order/decide-order.ts";
import { keyText, shown } from "./phrases.ts";
import { keyed } from "./reading/keys.ts";
import { tryEveryWriter } from "./repeated-values.ts";
import type { TransactionAnomaly, TransactionVerdict } from "./verdict.ts";
import { Work } from "./work.ts";
import { optionWords } from "./option-words.ts";

/** Checks a history whose operations are lists of steps on lists, registers and sets. For `strong`, see `Inference`. */
export function checkSteps(
  events: readonly HistoryEvent[],
  { initial = null, allowsInternalAnomalies = false, limit, onPartial }: TransactionOptions,
  meter: Meter | null,
  strong?: StrongLevel,
): TransactionVerdict {
  const work = new Work(meter);
  work.begin("reading transactions");
  const history = keyed(transactionsOf(events), work);
  const counts = countsOf(history.attempts, history.keys.size);
  const steps = limit?.steps ?? 2_000_000 + 200 * counts.transactions;
  const verdict = (
    anomalies: readonly TransactionAnomaly[],
    proved: readonly IsolationLevel[],
    whyUnknown: (level: IsolationLevel) => string,
  ): TransactionVerdict => {
    const levels = levelFindings(anomalies, (level) =>
      proved.includes(level) ? provedFinding(level) : { kind: "unknown", why: whyUnknown(level) },
    );
    return { kind: "transactions", workload: history.workload, levels, anomalies, counts };
  };
  if (counts.committed === 0 && counts.transactions > 0) return verdict([], [], () => NO_COMMIT);
  const findings: Findings = new Findings(allowsInternalAnomalies, () =>
    onPartial?.(verdict(findings.anomalies, [], () => UNFINISHED)),
  );

  work.begin("finding dependencies");
  const inference = infer({ history, initial, findings, work, choose: null, strong });
  work.begin("searching for cycles");
  findCycles(inference);
  work.begin("searching for an order of the writes");
  const proved = decideOrder(inference, steps);
  const { repeated } = inference;
  const tried = repeated === null ? { proved, anomalies: [] } : tryEveryWriter(inference, steps);
  work.report();

  const anomalies = [...tried.anomalies, ...findings.anomalies].sort(
    (a, b) => b.rulesOut.length - a.rulesOut.length,
  );
  return verdict(anomalies, tried.proved, (level) => {
    if (level === "read-uncommitted" && findings.doubt !== null) return findings.doubt;
    return repeated === null
      ? `The history does not determine the order of the writes, and the search for an order stopped after ${counted(steps, "step")}. Append to lists instead of overwriting registers, read each key at the end, or raise ${optionWords.limit.program}.`
      : `The value ${shown(repeated.value)} of ${keyText(repeated.key)} has more than one source, so the history does not determine which write a read saw. Give every write to a key a value of its own.`;
  });
}

const NO_COMMIT =
  "No transaction is known to have committed, so the history shows nothing about isolation. Find out why the transactions did not succeed, and record again.";
const UNFINISHED = "The check stopped before it decided this level. Let it run to its end.";

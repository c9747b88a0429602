import { type HistoryEvent, Mistake, type Value } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";
import { operationsOf } from "../history/operation.ts";
import { brief } from "../specifications/specification.ts";
import { checkTransactions } from "../transactions/check-transactions.ts";
import { baseLevels, isStrong, type StrongLevel } from "../transactions/levels.ts";
import type { TransactionOptions } from "../transactions/options.ts";
import { checkStrongLevel, type LevelVerdict } from "../transactions/strong-levels.ts";
import type { TransactionVerdict } from "../transactions/verdict.ts";
import { levelsThat } from "../transactions/words.ts";
import { beginningAsNull, unwrittenValues, usesOf } from "./initial-registers.ts";
import { defaultLevel, type ExamineOptions, levelNames, type TransactionType } from "./options.ts";
import type { KeyResults } from "./report.ts";
import { byKey, type Findings, isKeyed, isRecord, noFindings, type Task } from "./task.ts";
import { weakerResult, weakerTestOf } from "./weaker-checks.ts";
import { optionWords } from "../transactions/option-words.ts";

const outcomes = { holds: "valid", violated: "invalid", unknown: "unknown" } as const;

/** Checks a history for isolation levels. Of independent keys, the findings show the one with the worst verdict. */
export function checkWorkload(model: TransactionType, task: Task): Findings {
  const { level = defaultLevel, limit: steps, allowsInternalAnomalies = false } = task.options;
  const limit = steps === undefined ? {} : { steps };
  const groups = byKey(task.events, isKeyed(task.events));
  const tally = { count: groups.size, valid: 0, invalid: [] as string[], unknown: [] as string[] };
  let worst: (LevelVerdict & { readonly key: string }) | null = null;
  // Until a strong level is decided, only a violation of its base level counts.
  const atBaseLevel = (verdict: TransactionVerdict): LevelVerdict => ({
    verdict,
    finding: verdict.levels[isStrong(level) ? baseLevels[level] : level],
  });
  const starts: Start[] = [];
  const keys = (shown: string | null): KeyResults | null => (groups.size > 1 ? { ...tally, shown } : null);
  const findings = ({ key, verdict, finding }: NonNullable<typeof worst>): Findings => {
    const { kind, why } = reworded(finding);
    return {
      ...noFindings(model, level),
      outcome: outcomes[kind],
      why: kind === "unknown" ? why : null,
      notes: [...new Set(starts.flatMap(({ notes }) => notes))],
      initial: starts.flatMap(({ inferred }) => inferred),
      keys: keys(key),
      transactions: withFlags(verdict),
    };
  };
  const rankOf = ({ verdict, finding }: LevelVerdict) =>
    ["holds", "unknown", "violated"].indexOf(finding.kind) * 100 +
    levelsThat("violated", verdict).length * 10 +
    levelsThat("unknown", verdict).length;
  const meter = { spend: (_: number, phase?: string) => task.progress(keys(worst?.key ?? null), phase) };
  for (const [key, events] of groups) {
    meter.spend(0);
    const start = startOf(model, events, task.options);
    starts.push(start);
    const onPartial = (verdict: TransactionVerdict) => {
      const soFar = atBaseLevel(verdict);
      if (worst === null || rankOf(soFar) > rankOf(worst)) task.partial(findings({ key, ...soFar }));
    };
    const withUsualLimit = { ...start.options, allowsInternalAnomalies };
    const options = { ...withUsualLimit, limit };
    // A higher limit is meant for the level that decides.
    const verdict = checkTransactions(
      start.events,
      { ...(isStrong(level) ? withUsualLimit : options), onPartial },
      meter,
    );
    const strong = (name: StrongLevel) => checkStrongLevel(name, start.events, verdict, options, meter);
    let result = isStrong(level) ? strong(level) : atBaseLevel(verdict);
    // Most databases keep each client's order, and the search among such orders is much shorter.
    if (result.finding.kind === "unknown" && (level === "snapshot-isolation" || level === "serializable")) {
      const inSessions = strong(`strong-session-${level}`);
      if (inSessions.finding.kind === "holds") result = inSessions;
    }
    const outcome = outcomes[result.finding.kind];
    if (outcome === "valid") tally.valid++;
    else tally[outcome].push(key);
    if (worst !== null && rankOf(result) <= rankOf(worst)) continue;
    worst = { key, ...result };
    if (groups.size > 1) task.partial(findings(worst));
  }
  const found = findings(worst!);
  return model === "whole-set" && found.outcome !== "valid"
    ? withWeakerTest(found, [...groups.values()])
    : found;
}

/** The sentences of a verdict name options of `checkTransactions`. A report names those of the command. */
const reworded = <Part extends { readonly why: string }>(part: Part): Part => ({
  ...part,
  why: Object.values(optionWords).reduce(
    (why, { program, command }) => why.replace(program, command),
    part.why,
  ),
});

function withFlags(verdict: TransactionVerdict): TransactionVerdict {
  const levels = Object.fromEntries(levelNames.map((level) => [level, reworded(verdict.levels[level])]));
  return {
    ...verdict,
    levels: levels as TransactionVerdict["levels"],
    anomalies: verdict.anomalies.map(reworded),
  };
}

function withWeakerTest(findings: Findings, groups: readonly (readonly HistoryEvent[])[]): Findings {
  const test = weakerTestOf("whole-set", [])!;
  const breaches = groups.flatMap((events) => test.breach(operationsOf(events), []) ?? []);
  return { ...findings, weaker: weakerResult(test, breaches[0] ?? null) };
}

/** The arguments of `checkTransactions` that give a history its initial state. */
type Start = {
  readonly events: readonly HistoryEvent[];
  readonly options: TransactionOptions;
  readonly inferred: Findings["initial"];
  readonly notes: readonly string[];
};

function startOf(model: TransactionType, events: readonly HistoryEvent[], options: ExamineOptions): Start {
  const { initial, total, accounts, allowsNegativeBalances } = options;
  const plain = { events, options: {}, inferred: [], notes: [] };
  if (model === "bank") {
    const sum = total ?? (initial === undefined ? undefined : sumOf(initial));
    const given = {
      ...(sum === undefined ? {} : { total: sum }),
      ...(accounts === undefined ? {} : { accounts }),
      ...(allowsNegativeBalances === undefined ? {} : { allowsNegativeBalances }),
    };
    const notes =
      sum === undefined ? ["The sum of all balances was not given. To check it too, add --total."] : [];
    return { ...plain, options: given, notes };
  }
  if (model !== "rw-register" && model !== "mixed") {
    if (initial === undefined || (Array.isArray(initial) && initial.length === 0)) return plain;
    throw new Mistake(`Lists and sets begin empty in a ${model} history: remove --initial.`);
  }
  if (initial !== undefined && !isRecord(initial)) return { ...plain, options: { initial } };
  if (model === "mixed" && initial === undefined) return plain;
  const uses = usesOf(events);
  const values = initial === undefined ? unwrittenValues(uses) : new Map(Object.entries(initial));
  const inferred = initial === undefined ? [...values].map(([key, value]) => ({ key, value })) : [];
  if (values.size === 0) return plain;
  const [first] = values.values();
  const isCommon = [...uses].every(([key, { read, written }]) =>
    values.has(key)
      ? canonicalText(values.get(key)) === canonicalText(first)
      : !read.has("null") && !written.has(canonicalText(first)) && !read.has(canonicalText(first)),
  );
  if (isCommon) return { ...plain, options: { initial: first! }, inferred };
  for (const [key, value] of values)
    if (value !== null && uses.get(key)?.written.has(canonicalText(value)))
      throw new Mistake(
        `The initial value ${brief(value)} of the key ${brief(key)} is also written, so a read does not identify its write. Check the history with --model multi-register.`,
      );
  const notes = ["In the transactions of this report, null stands for the initial value of a register."];
  return { events: beginningAsNull(events, values), options: {}, inferred, notes };
}

function sumOf(balances: Value): number {
  const amounts = isRecord(balances) ? Object.values(balances) : [null];
  if (amounts.every((amount) => typeof amount === "number")) return amounts.reduce((a, b) => a + b, 0);
  throw new Mistake(
    `--initial is ${brief(balances)}, but a bank begins with balances, such as {"a":60,"b":40}.`,
  );
}

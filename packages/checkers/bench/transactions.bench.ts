/**
 * Measures the time and the memory that `checkTransactions` needs, each case in a process of its own. The memory is the
 * peak of that process, and includes the history. Arguments select cases by a part of their title; the cases with a
 * million transactions run only if they are selected.
 */
import { execFileSync } from "node:child_process";
import { checkTransactions, isolationLevels } from "../src/transactions/index.ts";
import { record, type Recording } from "../src/transactions/fixtures/database.ts";
import type { StrongLevel } from "../src/transactions/levels.ts";
import { checkStrongLevel } from "../src/transactions/strong-levels.ts";
import { compareWithLinearizability } from "./one-big-object.ts";

const lists = { transactions: 100_000, f: "append", isolation: "strict" } as const;
const oneKey = { keys: 1, writesPerKey: Infinity };
const cases: Readonly<Record<string, Recording & { readonly level?: StrongLevel }>> = {
  "10,000 lists, valid": { ...lists, transactions: 10_000 },
  "100,000 lists, valid": lists,
  "100,000 lists, snapshot isolation": { ...lists, isolation: "snapshot" },
  "100,000 lists, full of anomalies": { ...lists, isolation: "stale" },
  "100,000 lists, one giant component": { ...lists, isolation: "stale", clients: 200 },
  "100,000 lists, one hot key": { ...lists, ...oneKey, isolation: "stale", readEvery: 2_000 },
  "100,000 registers, valid": { ...lists, f: "w" },
  "100,000 registers, snapshot isolation": { ...lists, f: "w", isolation: "snapshot" },
  "100,000 sets, valid": { ...lists, f: "add" },
  "100,000 lists, strong session level": {
    ...lists,
    isolation: "snapshot",
    level: "strong-session-snapshot-isolation",
  },
  "100,000 registers, strong snapshots": {
    ...lists,
    f: "w",
    isolation: "snapshot",
    level: "strong-snapshot-isolation",
  },
  "a million lists, valid": { ...lists, transactions: 1_000_000 },
  "a million lists, full of anomalies": { ...lists, transactions: 1_000_000, isolation: "stale" },
};

function measure(title: string): void {
  const history = record(cases[title]!);
  const [before, start] = [process.cpuUsage(), performance.now()];
  const { level } = cases[title]!;
  const verdict = checkTransactions(history);
  const strong = level && checkStrongLevel(level, history, verdict);
  const { levels, anomalies } = strong?.verdict ?? verdict;
  const [{ user, system }, elapsedMs] = [process.cpuUsage(before), performance.now() - start];
  const signs = isolationLevels.map(
    (level) => ({ holds: "+", violated: "-", unknown: "?" })[levels[level].kind],
  );
  const megabytes = Math.round(process.resourceUsage().maxRSS / 1024);
  console.log(
    `${title.padEnd(40)}${(elapsedMs / 1e3).toFixed(1)} s, ${((user + system) / 1e6).toFixed(1)} s of CPU, ${megabytes} MB, levels ${signs.join("")}, ${anomalies.length} kinds of anomalies${strong ? `, ${level}: ${strong.finding.kind}` : ""}`,
  );
}

const selected = process.argv.slice(2);
const isSelected = (title: string) =>
  selected.length === 0 ? !title.includes("million") : selected.some((part) => title.includes(part));
if (selected[0] === "--one") measure(selected[1]!);
else {
  for (const title of Object.keys(cases).filter(isSelected)) {
    const node = [...process.execArgv, "--max-old-space-size=4096"];
    execFileSync(process.execPath, [...node, process.argv[1]!, "--one", title], { stdio: "inherit" });
  }
  if (isSelected("linearizability")) compareWithLinearizability();
}

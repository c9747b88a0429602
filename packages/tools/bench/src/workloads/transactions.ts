/** The figures of the transaction checker in docs/performance.md. */
import { checkTransactions } from "@lightcone/checkers/transactions";
import { record, type Recording } from "../../../../histories/src/transactions/fixtures/database.ts";
import type { StrongLevel } from "../../../../histories/src/transactions/levels.ts";
import { checkStrongLevel } from "../../../../histories/src/transactions/strong-levels.ts";
import type { Workload } from "../workload.ts";

const check = ({ transactions = 100_000, ...rest }: Partial<Recording>, level?: StrongLevel) => ({
  lightcone() {
    const history = record({ transactions, f: "append", isolation: "strict", ...rest });
    return () => {
      const verdict = checkTransactions(history);
      const { anomalies } = level ? checkStrongLevel(level, history, verdict).verdict : verdict;
      return { transactions, "kinds of anomalies": anomalies.length };
    };
  },
});

export default {
  "Lists, short and valid": check({ transactions: 10_000 }),
  "Lists, valid": check({}),
  "Lists, with write skew": check({ isolation: "snapshot" }),
  "Lists, full of anomalies": check({ isolation: "stale" }),
  "One list": check({ keys: 1, writesPerKey: Infinity, isolation: "stale", readEvery: 2_000 }),
  "Registers, valid": check({ f: "w" }),
  "Registers, with write skew": check({ f: "w", isolation: "snapshot" }),
  "Lists, with a session level": check({ isolation: "snapshot" }, "strong-session-snapshot-isolation"),
  "Registers, with strong snapshots": check({ f: "w", isolation: "snapshot" }, "strong-snapshot-isolation"),
  "Sets, valid": check({ f: "add" }),
  "A million, valid": check({ transactions: 1_000_000 }),
  "A million, full of anomalies": check({ transactions: 1_000_000, isolation: "stale" }),
} satisfies Workload;

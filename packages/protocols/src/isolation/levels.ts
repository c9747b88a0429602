/** The isolation levels of the database, each as a combination of mechanisms. */
import { Mistake } from "@lightcone/simulation";
import { checkedOptions, nearest } from "@lightcone/simulation/parts";

const views = ["newest write", "newest commit", "snapshot"] as const;

/** The mechanisms that make an isolation level. */
export type Rules = {
  /** What a read returns, unless its own transaction has written the key. */
  readonly reads: (typeof views)[number];
  /** A write locks its key exclusively until its transaction ends. */
  readonly locksWrites: boolean;
  /** A read takes a shared lock on its key until its transaction ends. */
  readonly locksReads: boolean;
  /** A transaction is aborted if it writes a key that has a commit newer than its snapshot. */
  readonly firstCommitterWins: boolean;
  /** A transaction is aborted if it completes two rw dependencies in a row between concurrent transactions. */
  readonly watchesDependencies: boolean;
};

/** The name of a level of the database. */
export type LevelName =
  | "no isolation"
  | "read uncommitted"
  | "read committed"
  | "MySQL repeatable read"
  | "repeatable read"
  | "snapshot isolation"
  | "serializable";

const none: Rules = {
  reads: "newest write",
  locksWrites: false,
  locksReads: false,
  firstCommitterWins: false,
  watchesDependencies: false,
};
const readUncommitted: Rules = { ...none, locksWrites: true };
const readCommitted: Rules = { ...readUncommitted, reads: "newest commit" };
const snapshotIsolation: Rules = { ...readCommitted, reads: "snapshot", firstCommitterWins: true };

/** The mechanisms of each level. To try another combination, pass a changed copy as the `level` of a run. */
export const levels: Readonly<Record<LevelName, Rules>> = {
  "no isolation": none,
  "read uncommitted": readUncommitted,
  "read committed": readCommitted,
  "MySQL repeatable read": { ...readCommitted, reads: "snapshot" },
  "repeatable read": { ...readCommitted, locksReads: true },
  "snapshot isolation": snapshotIsolation,
  serializable: { ...snapshotIsolation, watchesDependencies: true },
};

/** The rules of a level that is given by its name or by its rules. */
export function rulesOf(level: LevelName | Rules, where: string): Rules {
  const names = Object.keys(levels);
  if (typeof level !== "object" || level === null) {
    if (names.includes(level)) return levels[level];
    const meant = nearest(String(level).slice(0, 40), names);
    const advice = meant ? `did you mean "${meant}"?` : `use one of ${quoted(names)}.`;
    throw new Mistake(`${where} has no level "${String(level)}": ${advice}`);
  }
  checkedOptions(`The level of ${where}`, level, Object.keys(none));
  for (const rule of Object.keys(none) as (keyof Rules)[]) {
    const allowed: readonly unknown[] = rule === "reads" ? views : [true, false];
    if (!allowed.includes(level[rule]))
      throw new Mistake(
        `The rule ${rule} of ${where} is ${String(level[rule])}: use one of ${quoted(allowed)}.`,
      );
  }
  return level;
}

const quoted = (values: readonly unknown[]): string =>
  values.map((value) => JSON.stringify(value)).join(", ");

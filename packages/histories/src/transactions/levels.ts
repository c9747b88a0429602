/** The six isolation levels, weakest first. Repeatable read and snapshot isolation are not comparable in general. */
export const isolationLevels = [
  "read-uncommitted",
  "read-committed",
  "repeatable-read",
  "snapshot-isolation",
  "serializable",
  "strict-serializable",
] as const;

/** An isolation level as Adya defines it. Databases use some of these names for other levels. */
export type IsolationLevel = (typeof isolationLevels)[number];

/** The name of a level in a sentence. */
export const levelName = (level: IsolationLevel | StrongLevel): string => level.replaceAll("-", " ");

/** A level and all later ones of `isolationLevels`. */
export const fromLevel = (level: IsolationLevel): readonly IsolationLevel[] =>
  isolationLevels.slice(isolationLevels.indexOf(level));

/** The levels that add the order of each client, or real time, to one of `isolationLevels`. The names are Elle's. */
export const baseLevels = {
  "strong-session-read-uncommitted": "read-uncommitted",
  "strong-session-read-committed": "read-committed",
  "strong-session-snapshot-isolation": "snapshot-isolation",
  "strong-session-serializable": "serializable",
  "strong-snapshot-isolation": "snapshot-isolation",
} as const;

/** A level that also respects the order of each client, or real time. */
export type StrongLevel = keyof typeof baseLevels;

/** The values of the option `level` that are only checked on request. */
export const strongLevels = Object.keys(baseLevels) as readonly StrongLevel[];

/** Whether a level is one of `strongLevels`. */
export const isStrong = (level: string): level is StrongLevel => Object.hasOwn(baseLevels, level);

/** The order that a strong level adds to its base level. */
export const orderOf = (level: StrongLevel): "process" | "realtime" =>
  level.startsWith("strong-session") ? "process" : "realtime";

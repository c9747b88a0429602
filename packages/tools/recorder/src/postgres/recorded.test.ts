/** What our checker finds in the committed recordings of PostgreSQL. No test starts a database. */
import { checkTransactions, type IsolationLevel } from "@lightcone/histories/transactions";
import pg from "pg";
import { describe, expect, it } from "vitest";
import { committed, readRecordings } from "../recording.ts";
import { isPostgresNotes, isRandom, type WorkloadName, workloadNames } from "./record.ts";
import { endingOfError, type Level, levels } from "./statements.ts";

const recordings = readRecordings(committed("postgres"), isPostgresNotes);
const recordingOf = (workload: WorkloadName, level: Level) =>
  recordings.find(({ name }) => name === `${workload}-${level}`)!;
const verdictOf = (workload: WorkloadName, level: Level) =>
  checkTransactions(recordingOf(workload, level).history);
const anomaliesOf = (workload: WorkloadName, level: Level) =>
  verdictOf(workload, level).anomalies.flatMap(({ names }) => names);

describe.each(["append", "registers"] as const)("random transactions: %s", (workload) => {
  it.each<[Level, IsolationLevel, IsolationLevel[]]>([
    ["read-uncommitted", "read-committed", ["repeatable-read", "snapshot-isolation"]],
    ["read-committed", "read-committed", ["repeatable-read", "snapshot-isolation"]],
    ["repeatable-read", "snapshot-isolation", ["repeatable-read", "serializable"]],
    ["serializable", "serializable", []],
  ])("PostgreSQL's %s is %s, and violates %j", (level, holding, violated) => {
    const verdict = verdictOf(workload, level);
    expect(verdict.counts.committed).toBeGreaterThan(60);
    expect(verdict.levels[holding].kind).toBe("holds");
    for (const stronger of violated) expect(verdict.levels[stronger].kind).toBe("violated");
  });

  it("repeatable read shows G2-item, and no other anomaly", () => {
    const kinds = verdictOf(workload, "repeatable-read").anomalies.map(({ kind }) => kind);
    expect(new Set(kinds)).toEqual(new Set(["G2-item"]));
  });
});

it("the bank's total is wrong below repeatable read", () => {
  expect(levels.filter((level) => anomaliesOf("bank", level).includes("wrong total"))).toEqual(
    levels.slice(0, 2),
  );
});

describe("scripts", () => {
  const expected: [WorkloadName, string, readonly Level[]][] = [
    ["dirty-write", "G0", []],
    ["aborted-read", "G1a", []],
    ["intermediate-read", "G1b", []],
    ["non-repeatable-read", "non-repeatable read", levels.slice(0, 2)],
    ["lost-update", "lost update", levels.slice(0, 2)],
    ["read-skew", "read skew", levels.slice(0, 2)],
    ["write-skew", "write skew", levels.slice(0, 3)],
    ["read-only-anomaly", "G2-item", levels.slice(0, 3)],
  ];

  it("are all listed here", () => {
    expect(expected.map(([name]) => name)).toEqual(workloadNames.filter((name) => !isRandom(name)));
  });

  it.each(expected)(
    "%s shows %s at %j, and is serializable at the other levels",
    (script, anomaly, showing) => {
      for (const level of levels)
        if (showing.includes(level)) expect(anomaliesOf(script, level), level).toContain(anomaly);
        else expect(verdictOf(script, level).levels.serializable.kind, level).toBe("holds");
    },
  );
});

it("an error of COMMIT is a failure only if PostgreSQL says that it rolled back", () => {
  const error = (code: string) => Object.assign(new pg.DatabaseError("no", 0, "error"), { code });
  const broken = new Error("Connection terminated");
  expect(endingOfError(error("40001"), true)).toEqual({ kind: "fail", result: "40001 no" });
  expect(endingOfError(error("57P01"), true).kind).toBe("info"); // the server shuts down
  expect(endingOfError(broken, true).kind).toBe("info");
  expect(endingOfError(broken, false).kind).toBe("fail");
});

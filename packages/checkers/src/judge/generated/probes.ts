/** Keeps the failing cases of `overInputs` and `overFaults` as probes, and replays them against another answer. */
import type { Probe } from "@lightcone/base";
import type { Meter } from "@lightcone/simulation";
import { withoutPrints } from "@lightcone/simulation/parts";
import { type Failure, Passed } from "../finding.ts";
import type { Judgment } from "../judgment.ts";
import { judgmentOfProbes } from "../judgment-of.ts";

/** `call` counts the calls of both functions within one check. */
type Stored<Case> = { readonly call: number; readonly case: Case };

type Check = { readonly id: string; readonly check: () => unknown };

export class Probes {
  /** The running check. A test within it, such as `testService`, counts as a part of it. */
  private check: string | undefined;
  private calls = 0;
  /** The latest failing case of each check. */
  private readonly found = new Map<string, Probe>();
  /** Present during a replay: the reason for which each probe fails, or null. */
  private reasons: Map<Probe, string | null> | undefined;
  private readonly meter: Meter | undefined;

  constructor(meter: Meter | undefined) {
    this.meter = meter;
  }

  /** Runs the test, unless the host has given probes. Then only their checks run. */
  judge(listChecks: () => readonly Check[], runTest: () => Judgment): Judgment {
    if (this.check !== undefined) return runTest();
    const { probes, listsProbes } = this.meter?.describeAnswer?.() ?? {};
    if (probes !== undefined) return this.replayAll(probes, listChecks());
    this.found.clear();
    const judgment = runTest();
    if (!listsProbes) return judgment;
    const failing = judgment.findings.filter(({ passes }) => !passes);
    return { ...judgment, probes: failing.flatMap(({ id }) => this.found.get(id) ?? []) };
  }

  runCheck<Result>(id: string, run: () => Result): Result {
    if (this.check !== undefined) return run();
    this.check = id;
    this.calls = 0;
    try {
      return run();
    } finally {
      this.check = undefined;
    }
  }

  /** Keeps the failing case of the latest call. */
  keep(failing: unknown): void {
    const { check, calls } = this;
    if (check !== undefined) this.found.set(check, { check, data: { call: calls, case: failing } });
  }

  /** Each call begins with this. During a replay, it tries the cases that the call has kept, and returns the call's result. */
  replay<Case>(tryCase: (stored: Case) => Failure | null): Passed | undefined {
    const { check, reasons } = this;
    const call = ++this.calls;
    if (reasons === undefined) return undefined;
    for (const probe of reasons.keys()) {
      const stored = probe.data as Stored<Case> | undefined;
      if (probe.check !== check || stored?.call !== call) continue;
      try {
        const failure = tryCase(stored.case);
        reasons.set(probe, failure && (failure.code ?? "fails"));
      } catch {
        reasons.set(probe, "throws");
      }
    }
    return new Passed("Only probes were tried.");
  }

  private replayAll(probes: readonly Probe[], checks: readonly Check[]): Judgment {
    const reasons = new Map<Probe, string | null>(probes.map((probe) => [probe, null]));
    this.reasons = reasons;
    for (const { id, check: run } of checks) {
      if (!probes.some(({ check }) => check === id)) continue;
      try {
        withoutPrints(() => this.runCheck(id, run));
      } catch {
        // The verdict has reported this.
      }
    }
    this.reasons = undefined;
    return judgmentOfProbes([...reasons.values()]);
  }
}

import type { Meter } from "@lightcone/simulation";

/** The first results of a long test. Its meter adds them to every status, such as "run 3 of 10 (2 of 8 checks passed)". */
export class Score {
  readonly meter: Meter | undefined;
  private suffix = "";

  constructor(meter: Meter | undefined) {
    this.meter = meter && {
      spend: (events, status) => meter.spend(events, status && status + this.suffix),
      left: () => meter.left?.() ?? Infinity,
      failingSeeds: () => meter.failingSeeds?.() ?? [],
      seedOffset: () => meter.seedOffset?.() ?? 0,
    };
  }

  set(passed: number, checks: number): void {
    this.suffix = passed === 0 ? "" : ` (${passed} of ${checks} checks passed)`;
  }
}

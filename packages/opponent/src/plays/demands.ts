/** Decides which failures of a play count against an answer. No answer must do better than the solution, which sets the baseline. */
import type { Baseline, OpponentSettings } from "@lightcone/base";
import { movesIn } from "@lightcone/contract/moves";
import { noExceptions } from "@lightcone/simulation/parts";
import { readFacts, type Refutation } from "./judge-play.ts";
import type { Play } from "./play.ts";

type Circumstances = {
  /** Whether the play comes from the search with long delays. */
  readonly hasLongDelay: boolean;
  /** The longest delay of a button or a listed attack. */
  readonly ownDelayMs: number;
  /** Whether delays or pauses have made a client give up, which no code can prevent, or the run ended during a wait. */
  excusesWaiting(): boolean;
};

export class Demands {
  private readonly checks: readonly string[];
  private readonly settings: OpponentSettings;
  private readonly seen = {
    violates: new Set<string>(),
    breaks: new Set<string>(),
    usualDelayMs: 0,
    longestDelayMs: 0,
  };

  /** @param checks their ids. In a game without checks, the goal takes the place of the first. */
  constructor(checks: readonly string[] = ["goal"], settings: OpponentSettings = {}) {
    this.checks = checks;
    this.settings = settings;
  }

  /** An edited cell has none. */
  get hasBaseline(): boolean {
    return this.settings.isSolution === true || this.settings.baseline !== undefined;
  }

  /** What the plays so far have shown of the solution. */
  get baseline(): Baseline {
    const { violates, breaks, usualDelayMs, longestDelayMs } = this.seen;
    return {
      violates: [...violates].sort(),
      breaksUnderLongDelays: [...breaks.difference(violates)].sort(),
      usualDelayMs,
      longestDelayMs,
    };
  }

  /** The counterexample with the checks against which it counts; null if there are none. */
  weigh(play: Play, found: Refutation | null, circumstances: Circumstances): Refutation | null {
    const { hasLongDelay, ownDelayMs } = circumstances;
    const delayMs = findLongestDelay(play);
    const isLong = hasLongDelay || this.exceedsUsualDelay(delayMs, ownDelayMs);
    if (hasLongDelay && found?.kind !== "unjudged")
      this.seen.longestDelayMs = Math.max(this.seen.longestDelayMs, delayMs);
    if (hasLongDelay && delayMs > (this.settings.baseline?.longestDelayMs ?? Infinity)) return null;
    const [violated] = this.selectViolations(play, isLong);
    if (found === null && violated === undefined) return null;
    const broken = found === null ? [] : this.selectBrokenChecks(found, isLong, circumstances);
    const origin = hasLongDelay && { hasLongDelay: true };
    if (violated === undefined || broken.includes(0))
      return broken.length === 0 ? null : { ...found!, ...origin, countsAgainst: broken };
    return { ...readFacts(play), ...origin, kind: "won", violated, countsAgainst: [0, ...broken] };
  }

  private selectBrokenChecks(found: Refutation, isLong: boolean, circumstances: Circumstances) {
    const { kind, failedChecks } = found;
    if (isLong && kind === "unjudged") return [];
    if (isLong && kind === "threw") this.noteBreaks(this.checks);
    const countsOnlyHarm = (isLong && kind === "threw") || circumstances.excusesWaiting();
    const isHarm = kind === "won" || kind === "threw" || failedChecks?.includes(0);
    const harm = isHarm ? [0] : [];
    const broken = countsOnlyHarm ? harm : this.listBrokenChecks(found);
    return isLong ? this.selectKeptUnderLongDelays(broken) : broken;
  }

  /** A goal's own `when` or `atEnd` counts against the first check. */
  listBrokenChecks({ kind, failedChecks = [] }: Refutation): readonly number[] {
    if (kind === "threw" || kind === "unjudged") return [...this.checks.keys()];
    return failedChecks.length > 0 ? failedChecks : [0];
  }

  /** The delay of a menu grows with the timers of the code, so it can be longer than any that the solution has faced. */
  private exceedsUsualDelay(longestMs: number, ownDelayMs: number): boolean {
    if (longestMs <= ownDelayMs) return false;
    this.seen.usualDelayMs = Math.max(this.seen.usualDelayMs, longestMs);
    return longestMs > (this.settings.baseline?.usualDelayMs ?? Infinity);
  }

  private selectKeptUnderLongDelays(broken: readonly number[]): readonly number[] {
    const { isSolution, baseline } = this.settings;
    this.noteBreaks(broken.map((check) => this.checks[check]!));
    if (isSolution) return [];
    if (baseline === undefined) return broken.filter((check) => check === 0);
    return broken.filter((check) => !baseline.breaksUnderLongDelays.includes(this.checks[check]!));
  }

  private selectViolations({ execution }: Play, isLong: boolean): readonly string[] {
    const names = execution.violations
      .map(({ property }) => property)
      .filter((name) => name !== noExceptions);
    for (const name of names) this.seen[isLong ? "breaks" : "violates"].add(name);
    const { baseline } = this.settings;
    if (baseline === undefined) return [];
    const excused = [...baseline.violates, ...(isLong ? baseline.breaksUnderLongDelays : [])];
    return names.filter((name) => !excused.includes(name));
  }

  private noteBreaks(ids: readonly string[]): void {
    for (const id of ids) this.seen.breaks.add(id);
  }
}

function findLongestDelay({ turns }: Play): number {
  const edits = movesIn(turns).flatMap((turn) => turn.edits);
  return Math.max(0, ...edits.map(({ edit }) => (edit.kind === "delay" ? edit.forMs : 0)));
}

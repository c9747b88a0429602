/** Attacks a scene with checks: its own run and each case, as a second round does. The page's attack and an exercise share this. */
import { movesIn } from "@lightcone/diagrams/game";
import type { Meter, Run } from "@lightcone/simulation";
import { casesOf, listChecks } from "@lightcone/simulation/parts";
import {
  continueCount,
  type Counterexample,
  countSearchedPlays,
  type LocatedCounterexample,
  reportProgress,
  type SearchExtent,
  type Survival,
} from "./attack.ts";
import { deepenTogether } from "./deepen.ts";
import type { Observer } from "./game.ts";
import { attackWithLongDelays } from "./long-delays.ts";
import { attackWithOtherSeeds, hasDrawn } from "./other-seeds.ts";
import { Round } from "./round.ts";
import { readRoundRules } from "./round-rules.ts";

export type ChecksAttack = {
  /** The scene's own run, and then its cases. */
  readonly runs: readonly Run[];
  /** For each check, the clearest play that was found to break it. */
  readonly counterexamples: readonly (LocatedCounterexample | undefined)[];
  /** The extent of the search against the other checks. */
  readonly survival: Survival;
};

/** The limits of the work, in events. */
const EFFORT = {
  /** For each run, with all timings. A larger run is then searched with fewer of them. */
  fine: 60_000,
  /** If all timings would clearly take longer, this covers the plays with one move. */
  beginning: 12_000,
  coarse: 300_000,
  /** For all runs that are too large for that search too. */
  seeded: 60_000,
  /** Once a check has failed, the verdict is known, and the other checks are worth only a short wait. */
  afterCounterexample: 40_000,
  seeds: 40_000,
};

export function attackChecks(scene: Run, meter: Meter): ChecksAttack {
  const runs = [scene, ...casesOf(scene)];
  const search = new Search(runs, meter);
  const searched = search.attackAll();
  if (!search.isStuck) search.attackWithLongDelays();
  const otherSeeds = search.isUnbroken ? search.attackWithOtherSeeds() : 0;
  const [{ seeded: _seeded, ...own }] = searched as [Survival];
  const impossibleMove = searched.find((one) => one.impossibleMove)?.impossibleMove;
  const seeded = searched.length === runs.length ? combineSeeded(searched) : undefined;
  const survival = {
    ...own,
    moves: Math.max(...searched.map(({ moves }) => moves)),
    tried: { ...own.tried, everything: { plays: search.plays, moves: 0 } },
    isFinished: searched.length === runs.length && searched.every(({ isFinished }) => isFinished),
    events: {
      spent: search.spent,
      limit: runs.length * EFFORT.fine + EFFORT.coarse + (seeded ? EFFORT.seeded : 0),
    },
    ...(seeded && { seeded }),
    ...(impossibleMove && { impossibleMove }),
    ...(otherSeeds > 0 && { otherSeeds }),
  };
  return { runs, counterexamples: search.counterexamples, survival };
}

/** Undefined if no search needed seeds, or if one has stopped early. */
function combineSeeded(searched: readonly Survival[]): SearchExtent | undefined {
  const unfinished = searched.filter(({ isFinished }) => !isFinished);
  const extents = unfinished.flatMap(({ seeded }) => seeded ?? []);
  if (extents.length === 0 || extents.length < unfinished.length) return undefined;
  return {
    plays: extents.reduce((sum, { plays }) => sum + plays, 0),
    moves: Math.min(...extents.map(({ moves }) => moves)),
  };
}

class Search {
  /** Whether the scene's own run fails without a move, and never ends or leaves a request unanswered. */
  isStuck = false;
  readonly counterexamples: (LocatedCounterexample | undefined)[];
  private readonly rounds: Round[] = [];
  private spentAtFirstCounterexample = Infinity;
  private readonly runs: readonly Run[];
  private readonly meter: Meter;
  /** The indexes of the runs whose code has drawn a random number. */
  private readonly randomRuns = new Set<number>();

  /** The plays with long delays or other seeds. */
  private furtherPlays = 0;

  constructor(runs: readonly Run[], meter: Meter) {
    this.runs = runs;
    this.meter = meter;
    this.counterexamples = listChecks(runs[0]!.protocol.picture!.checks!).map(() => undefined);
  }

  get isUnbroken(): boolean {
    return !this.counterexamples.some(Boolean);
  }

  get plays(): number {
    return this.rounds.reduce((sum, { plays }) => sum + plays, this.furtherPlays);
  }

  get spent(): number {
    return this.rounds.reduce((sum, { spent }) => sum + spent, 0);
  }

  /** The extent of the search in each run that it has reached. */
  attackAll(): Survival[] {
    const own = this.open(0, false);
    this.note(0, own.judgeBeginning() ?? own.judgeWithoutMoves());
    this.isStuck = !this.isUnbroken && own.isStuck;
    if (this.isStuck) return [own.reportSurvival(false, 0)];
    // Judging a run without a move is cheap and refutes most wrong answers, so it comes before all attacks.
    for (let index = 1; index < this.runs.length && !this.isOver; index++)
      this.note(index, this.open(index, false).judgeWithoutMoves());
    const fine = this.rounds.map((round, index) => {
      const mayFinish = !this.isOver && round.estimate() <= EFFORT.fine;
      return this.attack(index, round, mayFinish ? EFFORT.fine : EFFORT.beginning);
    });
    if (this.isOver) return fine;
    const large = this.attackLargeRuns([...fine.keys()].filter((index) => !fine[index]!.isFinished));
    return fine.map((survival, index) => large.get(index) ?? survival);
  }

  /** Searches with fewer timings, as deep as the effort allows, and then by seeds. Returns the extents by the indexes of the runs. */
  private attackLargeRuns(indexes: readonly number[]): Map<number, Survival> {
    const attempts = indexes.map((index) => ({
      index,
      round: this.open(index, true),
      take: (counterexample: Counterexample | null) => {
        this.note(index, counterexample);
        return !this.isRunDone(index);
      },
    }));
    const finished = deepenTogether(attempts, EFFORT.coarse);
    const share = EFFORT.seeded / (attempts.length - finished.length);
    return new Map(
      attempts.map((attempt) => {
        const { index, round } = attempt;
        const isFinished = finished.includes(attempt);
        const seeded = isFinished ? undefined : this.attackBySeeds(index, round, share);
        return [index, round.reportSurvival(isFinished, EFFORT.coarse, seeded)];
      }),
    );
  }

  /** Undefined if it has stopped early, because a check has failed. */
  private attackBySeeds(index: number, round: Round, effort: number): SearchExtent | undefined {
    if (this.isRunDone(index)) return undefined;
    const earlierPlays = round.plays;
    for (const counterexample of round.runSeededTrials(effort)) {
      this.note(index, counterexample);
      if (this.isRunDone(index)) return undefined;
    }
    return { plays: round.plays - earlierPlays, moves: round.completeMoves };
  }

  /** These count only against the first check. */
  attackWithLongDelays(): void {
    for (const [index, run] of this.runs.entries()) {
      if (this.counterexamples[0] !== undefined) return;
      const meter = continueCount(this.createObserver(index), this.plays);
      const result = attackWithLongDelays(run, { meter });
      if (result?.kind === "survived") this.furtherPlays += countSearchedPlays(result);
      else this.note(index, result);
    }
  }

  /** Returns the number of seeds that every random run has survived. */
  attackWithOtherSeeds(): number {
    const counts: number[] = [];
    const effort = EFFORT.seeds / this.randomRuns.size;
    for (const index of [...this.randomRuns].sort((a, b) => a - b)) {
      const meter = continueCount(this.meter, this.plays);
      const result = attackWithOtherSeeds(this.runs[index]!, { meter, checksDuty: true, effort });
      if (result.kind !== "unrefuted") {
        this.note(index, result);
        return 0;
      }
      counts.push(result.seeds);
      this.furtherPlays += result.plays;
    }
    return counts.length === 0 ? 0 : Math.min(...counts);
  }

  private open(index: number, isCoarse: boolean): Round {
    const run = this.runs[index]!;
    const observer = reportProgress(this.createObserver(index), () => this.plays);
    this.noteDraws(index, run);
    const round = new Round(run, readRoundRules(run)!, observer, isCoarse);
    this.rounds.push(round);
    return round;
  }

  private createObserver(index: number): Observer {
    return {
      spend: (...progress) => this.meter.spend(...progress),
      onRun: (run) => this.noteDraws(index, run),
    };
  }

  private noteDraws(index: number, run: Run): void {
    if (hasDrawn(run)) this.randomRuns.add(index);
  }

  private get isOver(): boolean {
    return this.counterexamples.every(Boolean) || this.isOutOfEffort;
  }

  private get isOutOfEffort(): boolean {
    return this.spent > this.spentAtFirstCounterexample + EFFORT.afterCounterexample;
  }

  /** The reader knows the scene's own run, so it is still attacked while a check has failed only in a case. */
  private isRunDone(index: number): boolean {
    if (index > 0) return this.isOver;
    return (
      this.counterexamples.every((counterexample) => counterexample && counterexample.case === undefined) ||
      this.isOutOfEffort
    );
  }

  private attack(index: number, round: Round, effort: number): Survival {
    const limit = round.spent + effort;
    const mustStop = () => this.isRunDone(index) || round.spent > limit;
    if (round.hasTrials && mustStop()) return round.reportSurvival(false, effort);
    for (const counterexample of round.runTrials()) {
      this.note(index, counterexample);
      if (mustStop()) return round.reportSurvival(false, effort);
    }
    return round.reportSurvival(true, effort);
  }

  private note(index: number, counterexample: LocatedCounterexample | null): void {
    if (counterexample === null) return;
    this.spentAtFirstCounterexample = Math.min(this.spentAtFirstCounterexample, this.spent);
    const located = { ...counterexample, ...(index > 0 && { case: index - 1 }) };
    for (const check of listBrokenChecks(counterexample, this.counterexamples.length)) {
      const known = this.counterexamples[check];
      if (known === undefined || isClearer(located, known)) this.counterexamples[check] = located;
    }
  }
}

/** In one run, fewer moves are easier to follow. The reader knows the scene's own run, and of two cases the shorter is easier. */
export function isClearer(a: LocatedCounterexample, b: LocatedCounterexample): boolean {
  if (a.case === b.case) return movesIn(a.turns).length < movesIn(b.turns).length;
  if (a.case === undefined || b.case === undefined) return a.case === undefined;
  return (a.events ?? Infinity) < (b.events ?? Infinity);
}

/** A goal's own `when` or `atEnd` counts against the first check, and a duty against the last. */
function listBrokenChecks(
  { kind, failedChecks = [], countsOnlyFirstCheck }: Counterexample,
  count: number,
): readonly number[] {
  if (countsOnlyFirstCheck) return [0];
  if (kind === "threw" || kind === "unjudged") return Array.from({ length: count }, (_, check) => check);
  if (failedChecks.length > 0) return failedChecks;
  return [kind === "won" ? 0 : count - 1];
}

/** Attacks a scene with checks: its own run and each case, as a second round does. The page's attack and an exercise share this. */
import { movesIn } from "@lightcone/diagrams/game";
import type { Meter, Run } from "@lightcone/simulation";
import { casesOf, listChecks } from "@lightcone/simulation/parts";
import { afterPlays, type Breach, type Defeat, playsOfSearch, progressOf, type Survival } from "./attack.ts";
import { attackWithLongDelays } from "./long-delays.ts";
import { attackWithOtherSeeds, hasDrawn } from "./other-seeds.ts";
import { Round } from "./round.ts";
import { roundRulesOf } from "./round-rules.ts";
import type { Observer } from "./table.ts";

export type ChecksAttack = {
  /** The scene's own run, and then its cases. */
  readonly runs: readonly Run[];
  /** For each check, the clearest play that was found to break it. */
  readonly breaches: readonly (Breach | undefined)[];
  /** The extent of the search against the other checks. */
  readonly survival: Survival;
};

/** The limits of the work, in events. */
const EFFORT = {
  /** For each run, with all timings. A larger run is then searched with fewer of them, and that search must finish. */
  fine: 60_000,
  /** If all timings would clearly take longer, this covers the plays with one move. */
  beginning: 12_000,
  coarse: 300_000,
  /** Once a check has failed, the verdict is known, and the other checks are worth only a short wait. */
  afterBreach: 40_000,
  seeds: 40_000,
};

export function attackChecks(scene: Run, meter: Meter): ChecksAttack {
  const runs = [scene, ...casesOf(scene)];
  const search = new Search(runs, meter);
  const searched = search.attackAll();
  search.attackWithLongDelays();
  const otherSeeds = search.isUnbroken ? search.attackWithOtherSeeds() : 0;
  const [own] = searched as [Survival];
  const impossibleMove = searched.find((one) => one.impossibleMove)?.impossibleMove;
  const survival = {
    ...own,
    tried: { ...own.tried, everything: { plays: search.plays, moves: 0 } },
    isFinished: searched.length === runs.length && searched.every(({ isFinished }) => isFinished),
    events: { spent: search.spent, limit: runs.length * EFFORT.fine + EFFORT.coarse },
    ...(impossibleMove && { impossibleMove }),
    ...(otherSeeds > 0 && { otherSeeds }),
  };
  return { runs, breaches: search.breaches, survival };
}

class Search {
  readonly breaches: (Breach | undefined)[];
  private readonly rounds: Round[] = [];
  private spentAtBreach = Infinity;
  private readonly runs: readonly Run[];
  private readonly meter: Meter;
  /** The places of the runs whose code has drawn a random number. */
  private readonly randomRuns = new Set<number>();

  /** The plays with long delays or other seeds. */
  private furtherPlays = 0;

  constructor(runs: readonly Run[], meter: Meter) {
    this.runs = runs;
    this.meter = meter;
    this.breaches = listChecks(runs[0]!.protocol.picture!.checks!).map(() => undefined);
  }

  get isUnbroken(): boolean {
    return !this.breaches.some(Boolean);
  }

  get plays(): number {
    return this.rounds.reduce((sum, { plays }) => sum + plays, this.furtherPlays);
  }

  get spent(): number {
    return this.rounds.reduce((sum, { spent }) => sum + spent, 0);
  }

  /** The extent of the search in each run that it has reached. */
  attackAll(): Survival[] {
    // Judging a run without a move is cheap and refutes most wrong answers, so it comes before all attacks.
    for (const place of this.runs.keys())
      if (!this.isOver) this.note(place, this.open(place, false).unprovoked());
    const fine = this.rounds.map((round, place) => {
      const mayFinish = !this.isOver && round.estimate() <= EFFORT.fine;
      return this.attack(place, round, mayFinish ? EFFORT.fine : EFFORT.beginning);
    });
    const limit = this.spent + EFFORT.coarse;
    return fine.map((survival, place) =>
      survival.isFinished || this.isOver
        ? survival
        : this.attack(place, this.open(place, true), limit - this.spent),
    );
  }

  /** These count only against the first check. */
  attackWithLongDelays(): void {
    for (const [place, run] of this.runs.entries()) {
      if (this.breaches[0] !== undefined) return;
      const meter = afterPlays(this.observerOf(place), this.plays);
      const result = attackWithLongDelays(run, { meter });
      if (result?.kind === "survived") this.furtherPlays += playsOfSearch(result);
      else this.note(place, result);
    }
  }

  /** Returns the number of seeds that every random run has survived. */
  attackWithOtherSeeds(): number {
    const counts: number[] = [];
    const effort = EFFORT.seeds / this.randomRuns.size;
    for (const place of [...this.randomRuns].sort((a, b) => a - b)) {
      const meter = afterPlays(this.meter, this.plays);
      const result = attackWithOtherSeeds(this.runs[place]!, { meter, checksDuty: true, effort });
      if (result.kind !== "unrefuted") {
        this.note(place, result);
        return 0;
      }
      counts.push(result.seeds);
      this.furtherPlays += result.plays;
    }
    return counts.length === 0 ? 0 : Math.min(...counts);
  }

  private open(place: number, isCoarse: boolean): Round {
    const run = this.runs[place]!;
    const observer = progressOf(this.observerOf(place), () => this.plays);
    this.noteDraws(place, run);
    const round = new Round(run, roundRulesOf(run)!, observer, isCoarse);
    this.rounds.push(round);
    return round;
  }

  private observerOf(place: number): Observer {
    return {
      spend: (...progress) => this.meter.spend(...progress),
      onRun: (run) => this.noteDraws(place, run),
    };
  }

  private noteDraws(place: number, run: Run): void {
    if (hasDrawn(run)) this.randomRuns.add(place);
  }

  private get isOver(): boolean {
    return this.breaches.every(Boolean) || this.isOutOfPatience;
  }

  private get isOutOfPatience(): boolean {
    return this.spent > this.spentAtBreach + EFFORT.afterBreach;
  }

  /** The reader knows the scene's own run, so it is still attacked while a check has failed only in a case. */
  private isOverFor(place: number): boolean {
    if (place > 0) return this.isOver;
    return this.breaches.every((breach) => breach && breach.case === undefined) || this.isOutOfPatience;
  }

  private attack(place: number, round: Round, effort: number): Survival {
    const limit = round.spent + effort;
    const mustStop = () => this.isOverFor(place) || round.spent > limit;
    if (round.hasTrials && mustStop()) return round.survival(false, effort);
    for (const defeat of round.trials()) {
      this.note(place, defeat);
      if (mustStop()) return round.survival(false, effort);
    }
    return round.survival(true, effort);
  }

  private note(place: number, defeat: Breach | null): void {
    if (defeat === null) return;
    this.spentAtBreach = Math.min(this.spentAtBreach, this.spent);
    const breach = { ...defeat, ...(place > 0 && { case: place - 1 }) };
    for (const check of brokenBy(defeat, this.breaches.length)) {
      const known = this.breaches[check];
      if (known === undefined || isClearer(breach, known)) this.breaches[check] = breach;
    }
  }
}

/** In one run, fewer moves are easier to follow. The reader knows the scene's own run, and of two cases the shorter is easier. */
export function isClearer(a: Breach, b: Breach): boolean {
  if (a.case === b.case) return movesIn(a.turns).length < movesIn(b.turns).length;
  if (a.case === undefined || b.case === undefined) return a.case === undefined;
  return (a.events ?? Infinity) < (b.events ?? Infinity);
}

/** A goal's own `when` or `atEnd` counts against the first check, and a duty against the last. */
function brokenBy({ kind, failedChecks = [], isOnlyHarm }: Defeat, count: number): readonly number[] {
  if (isOnlyHarm) return [0];
  if (kind === "threw" || kind === "unjudged") return Array.from({ length: count }, (_, check) => check);
  if (failedChecks.length > 0) return failedChecks;
  return [kind === "won" ? 0 : count - 1];
}

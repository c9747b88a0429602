/** Attacks a scene with checks: its own run and each case, as a second round does. The page's attack and an exercise share this. */
import type { Meter, Run } from "@lightcone/simulation";
import { casesOf, listChecks } from "@lightcone/simulation/parts";
import { movesIn } from "../scene/story/change.ts";
import { type Defeat, progressOf, type Survival } from "./attack.ts";
import { attackWithOtherSeeds } from "./other-seeds.ts";
import { roundRulesOf } from "./round-rules.ts";
import { Round } from "./round.ts";
import type { Observer } from "./table.ts";

/** A play that breaks a check, and where to find its run. */
export type Breach = Defeat & { readonly case?: number; readonly choiceSeed?: number };

export type ChecksAttack = {
  /** The scene's own run, and then its cases. */
  readonly runs: readonly Run[];
  /** For each check, the shortest play that was found to break it. */
  readonly breaches: readonly (Breach | undefined)[];
  /** What was tried against the other checks. */
  readonly survival: Survival;
};

/** The limits of the work, in events. */
const EFFORT = {
  /** For each run, with all timings. A larger run is then searched with fewer of them, and that search must finish. */
  fine: 60_000,
  coarse: 600_000,
  /** Once a check has failed, the verdict is known, and the other checks are worth only a short wait. */
  afterBreach: 60_000,
  seeds: 60_000,
};

export function attackChecks(scene: Run, meter: Meter): ChecksAttack {
  const runs = [scene, ...casesOf(scene)];
  const search = new Search(runs, meter);
  const survivals = search.attackAll();
  const otherSeeds = search.isUnbroken ? search.attackWithOtherSeeds() : 0;
  const [own] = survivals as [Survival];
  const impossibleMove = survivals.find((one) => one.impossibleMove)?.impossibleMove;
  const survival = {
    ...own,
    tried: { ...own.tried, everything: { plays: search.plays, moves: 0 } },
    isFinished: survivals.every(({ isFinished }) => isFinished),
    events: { spent: search.spent, limit: runs.length * EFFORT.fine + EFFORT.coarse },
    ...(impossibleMove && { impossibleMove }),
    ...(otherSeeds > 0 && { otherSeeds }),
  };
  return { runs, breaches: search.breaches, survival };
}

class Search {
  readonly breaches: (Breach | undefined)[];
  plays = 0;
  spent = 0;
  private spentAtBreach = Infinity;
  private readonly runs: readonly Run[];
  private readonly meter: Meter;
  /** The places of the runs whose code has drawn a random number. */
  private readonly random = new Set<number>();

  constructor(runs: readonly Run[], meter: Meter) {
    this.runs = runs;
    this.meter = meter;
    this.breaches = listChecks(runs[0]!.protocol.picture!.checks!).map(() => undefined);
  }

  get isUnbroken(): boolean {
    return !this.breaches.some(Boolean);
  }

  /** Every run is judged without a move before any is attacked, because such a failure is the easiest to understand. */
  attackAll(): Survival[] {
    const rounds = this.runs.map((_, place) => this.open(place, false));
    for (const [place, round] of rounds.entries()) this.note(place, round.unprovoked());
    const fine = rounds.map((round, place) => this.attack(place, round, EFFORT.fine));
    const limit = this.spent + EFFORT.coarse;
    return fine.map((survival, place) =>
      survival.isFinished || this.isOver
        ? survival
        : this.attack(place, this.open(place, true), limit - this.spent),
    );
  }

  /** Returns the number of seeds that every random run has survived. */
  attackWithOtherSeeds(): number {
    const counts: number[] = [];
    const options = { meter: this.meter, checksDuty: true, effort: EFFORT.seeds / this.random.size };
    for (const place of [...this.random].sort((a, b) => a - b)) {
      const result = attackWithOtherSeeds(this.runs[place]!, options);
      if (result.kind !== "unrefuted") {
        this.note(place, result);
        return 0;
      }
      counts.push(result.seeds);
    }
    return counts.length === 0 ? 0 : Math.min(...counts);
  }

  private open(place: number, isCoarse: boolean): Round {
    const run = this.runs[place]!;
    const observer: Observer = {
      ...progressOf(this.meter, () => this.plays),
      onRun: ({ trace }) => trace.hasDrawn && this.random.add(place),
    };
    observer.onRun!(run);
    return new Round(run, roundRulesOf(run)!, observer, isCoarse);
  }

  private get isOver(): boolean {
    return this.breaches.every(Boolean) || this.spent > this.spentAtBreach + EFFORT.afterBreach;
  }

  private attack(place: number, round: Round, effort: number): Survival {
    const before = { spent: this.spent - round.spent, plays: this.plays };
    const first = round.spent;
    const stopped = () => this.isOver || round.spent - first > effort;
    if (stopped() && round.hasTrials) return round.survival(false, effort);
    for (const defeat of round.trials()) {
      this.spent = before.spent + round.spent;
      this.plays = before.plays + round.plays;
      this.note(place, defeat);
      if (stopped()) return round.survival(false, effort);
    }
    return round.survival(true, effort);
  }

  private note(place: number, defeat: Breach | null): void {
    if (defeat === null) return;
    this.spentAtBreach = Math.min(this.spentAtBreach, this.spent);
    const breach = { ...defeat, ...(place > 0 && { case: place - 1 }) };
    for (const check of brokenBy(defeat, this.breaches.length)) {
      const known = this.breaches[check];
      if (known === undefined || movesIn(defeat.turns).length < movesIn(known.turns).length)
        this.breaches[check] = breach;
    }
  }
}

/** A goal's own `when` or `atEnd` counts against the first check, and a duty against the last. */
function brokenBy({ kind, failedChecks = [] }: Defeat, count: number): readonly number[] {
  if (kind === "threw" || kind === "unjudged") return Array.from({ length: count }, (_, check) => check);
  if (failedChecks.length > 0) return failedChecks;
  return [kind === "won" ? 0 : count - 1];
}

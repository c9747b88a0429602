/** Attacks the checks of a scene with plays, in its own run and in each case. */
import type { Baseline, OpponentSettings } from "@lightcone/base";
import type { SearchExtent, Survival } from "@lightcone/contract";
import { movesIn } from "@lightcone/contract/moves";
import type { Run } from "@lightcone/simulation";
import { casesOf, listChecks } from "@lightcone/simulation/parts";
import { Activity } from "../activity.ts";
import { type Budget, divideBudget } from "../budget.ts";
import { type Source, takeTurns } from "../take-turns.ts";
import { attackRun } from "./attack-run.ts";
import { Attacks, type FollowSolution } from "./attacks.ts";
import { Demands } from "./demands.ts";
import type { Refutation } from "./judge-play.ts";
import { readLongDelayRules } from "./long-delays.ts";
import { continueCount, reportProgress } from "./meters.ts";
import { attackWithOtherSeeds, hasDrawn } from "./other-seeds.ts";
import type { Observer, Play } from "./play.ts";
import { Player } from "./player.ts";
import { readRoundRules } from "./round-rules.ts";

export type ChecksAttack = {
  /** The scene's own run, and then its cases. */
  readonly runs: readonly Run[];
  /** For each check, the clearest play that was found to break it. */
  readonly counterexamples: readonly (Refutation | undefined)[];
  /** The extent of the search against the other checks. */
  readonly survival: Survival;
  /** Whether the scene's own run fails without a move, and never ends or leaves a request unanswered. */
  readonly isStuck: boolean;
  /** What the code has spent its events on, if they did not suffice to decide a play. */
  readonly excess: Activity | undefined;
  readonly budget: Budget;
  /** It is complete only for the solution. */
  readonly baseline: Baseline;
};

export type ChecksOptions = OpponentSettings & { readonly followSolution?: FollowSolution | undefined };

/** The share of the budget of plays that is kept for a sample, in case not all of them can be tried. */
const SAMPLED = 0.25;

/** The reader knows the scene's own run, so it counts as this many cases. */
const OWN_SHARE = 2;

/** The attacks on one run. */
type Target = { readonly index: number; readonly attacks: Attacks };

export function attackChecks(scene: Run, meter: Observer, options: ChecksOptions = {}): ChecksAttack {
  const search = new Search(scene, meter, options);
  search.judgeWithoutMoves();
  if (!search.isStuck) {
    search.attackWithMoves();
    search.attackWithLongDelays();
    search.attackWithOtherSeeds();
  }
  return search.report();
}

/** In one run, fewer moves are easier to follow. The reader knows the scene's own run, and of two cases the shorter is easier. */
export function isClearer(a: Refutation, b: Refutation): boolean {
  if (a.case === b.case) return movesIn(a.turns).length < movesIn(b.turns).length;
  if (a.case === undefined || b.case === undefined) return a.case === undefined;
  return (a.events ?? Infinity) < (b.events ?? Infinity);
}

class Search {
  isStuck = false;
  private readonly counterexamples: (Refutation | undefined)[];
  /** With the usual moves, for each run that the search has reached. */
  private readonly usual: Target[] = [];
  private readonly all: Attacks[] = [];
  private hasSampledFully = false;
  private spentAtFirstCounterexample = Infinity;
  /** The indexes of the runs whose code has drawn a random number. */
  private readonly randomRuns = new Set<number>();
  /** The number of other seeds that every such run has survived, and their plays. */
  private otherSeeds = { seeds: 0, plays: 0 };
  private readonly runs: readonly Run[];
  private readonly meter: Observer;
  private readonly budget: Budget;
  private readonly demands: Demands;
  private readonly followSolution: FollowSolution | undefined;

  constructor(scene: Run, meter: Observer, { followSolution, ...settings }: ChecksOptions) {
    const { checks, scenarios } = scene.protocol.picture!;
    const ids = listChecks(checks!).map(({ id }) => id);
    this.runs = [scene, ...casesOf(scene)];
    this.meter = meter;
    this.budget = divideBudget(scenarios, settings.effort ?? 1);
    this.demands = new Demands(ids, settings);
    this.followSolution = followSolution;
    this.counterexamples = ids.map(() => undefined);
  }

  /** This is cheap and refutes most wrong answers, so it comes before all attacks. */
  judgeWithoutMoves(): void {
    for (const index of this.runs.keys()) {
      if (this.isStuck || this.isDone(index)) return;
      const target = this.open(index);
      const { player } = target.attacks;
      this.usual.push(target);
      const found = (index === 0 ? player.judgeBeginning() : null) ?? player.judge(player.plain);
      this.note(index, found);
      this.isStuck = index === 0 && found !== null && player.isStuck;
    }
  }

  attackWithMoves(): void {
    const { plays } = this.budget;
    this.spend(this.usual, (attacks) => attacks.enumerate(), plays * (1 - SAMPLED));
    this.spend(this.usual, (attacks) => attacks.replaySolution(this.followSolution), Infinity);
    const large = this.usual.filter(({ attacks }) => !attacks.isFinished);
    this.spend(large, (attacks) => attacks.sample(plays), plays * SAMPLED);
    // With many cases and costly code, the budget can end before a run has had any move.
    for (const target of large.filter(({ attacks }) => attacks.plays === 0))
      this.spend([target], (attacks) => attacks.sample(plays), (plays * SAMPLED) / large.length);
    this.hasSampledFully = large.every(({ index }) => !this.isDone(index));
  }

  /** This source can only refute, so it need not finish. */
  attackWithLongDelays(): void {
    if (this.isDone(1)) return;
    const targets = this.runs.flatMap((run, index) => {
      const rules = readLongDelayRules(run, this.demands);
      return rules === null ? [] : this.open(index, rules);
    });
    this.spend(targets, (attacks) => attacks.enumerate(), this.budget.longDelays);
  }

  attackWithOtherSeeds(): void {
    if (this.budget.otherSeeds === 0 || this.counterexamples.some(Boolean)) return;
    const { demands, followSolution } = this;
    const counts: number[] = [];
    for (const index of [...this.randomRuns].sort((a, b) => a - b)) {
      const result = attackWithOtherSeeds(this.runs[index]!, {
        meter: continueCount(this.meter, this.plays),
        effort: this.budget.otherSeeds / this.randomRuns.size,
        isWholeEffort: true,
        attack: (run, options) =>
          attackRun(run, readRoundRules(run, demands)!, { ...options, followSolution }),
      });
      if (result.kind !== "unrefuted") return this.note(index, result);
      counts.push(result.seeds);
      this.otherSeeds.plays += result.plays;
    }
    if (counts.length > 0) this.otherSeeds.seeds = Math.min(...counts);
  }

  report(): ChecksAttack {
    const { runs, counterexamples, isStuck, budget, otherSeeds } = this;
    const searched = this.usual.map(({ attacks }) => attacks.report(0, this.hasSampledFully));
    const [{ seeded: _seeded, ...own }] = searched as [Survival];
    const hasReachedAll = searched.length === runs.length && !isStuck;
    const impossibleMove = searched.find((one) => one.impossibleMove)?.impossibleMove;
    const seeded = hasReachedAll && combineSamples(searched);
    const undecided = this.usual.map(({ attacks }) => attacks.player.undecided).find(Boolean);
    const survival = {
      ...own,
      moves: Math.max(...searched.map(({ moves }) => moves)),
      tried: { ...own.tried, everything: { plays: this.plays, moves: 0 } },
      isFinished: hasReachedAll && searched.every(({ isFinished }) => isFinished),
      events: { spent: this.spent, limit: Math.round(budget.plays + budget.longDelays) },
      ...(seeded && { seeded }),
      ...(impossibleMove && { impossibleMove }),
      ...(otherSeeds.seeds > 0 && { otherSeeds: otherSeeds.seeds }),
    };
    const excess = undecided && Activity.of(undecided.execution);
    return { runs, counterexamples, survival, isStuck, excess, budget, baseline: this.demands.baseline };
  }

  private get plays(): number {
    return this.all.reduce((sum, { plays }) => sum + plays, this.otherSeeds.plays);
  }

  private get spent(): number {
    return this.all.reduce((sum, { player }) => sum + player.spent, 0);
  }

  /** Divides the effort among one source of each run. */
  private spend(
    targets: readonly Target[],
    open: (attacks: Attacks) => Iterator<Play | null>,
    effort: number,
  ): void {
    const limit = this.spent + effort;
    const sources = targets.map(({ index, attacks }) => {
      const { player } = attacks;
      const before = player.spent;
      const source: Source = {
        share: index === 0 ? OWN_SHARE : 1,
        get spent() {
          return player.spent - before;
        },
      };
      return Object.assign(source, { index, player, plays: open(attacks) });
    });
    takeTurns(
      sources,
      () => this.spent < limit,
      ({ index, player, plays }) => {
        if (this.isDone(index)) return false;
        const next = plays.next();
        if (next.done) return false;
        if (next.value !== null) this.note(index, player.judge(next.value));
        return true;
      },
    );
  }

  private open(index: number, rules = readRoundRules(this.runs[index]!, this.demands)!): Target {
    const run = this.runs[index]!;
    const onRun = (played: Run) => {
      this.meter.onRun?.(played);
      if (hasDrawn(played)) this.randomRuns.add(index);
    };
    onRun(run);
    const observer = reportProgress(
      { spend: (...progress) => this.meter.spend(...progress), onRun },
      () => this.plays,
    );
    const attacks = new Attacks(new Player(run, rules, observer));
    this.all.push(attacks);
    return { index, attacks };
  }

  /** The reader knows the scene's own run, so it is still attacked while a check has failed only in a case. */
  private isDone(index: number): boolean {
    if (this.spent > this.spentAtFirstCounterexample + this.budget.afterFailure.plays) return true;
    return this.counterexamples.every((found) => found && (index > 0 || found.case === undefined));
  }

  private note(index: number, found: Refutation | null): void {
    if (found === null) return;
    this.spentAtFirstCounterexample = Math.min(this.spentAtFirstCounterexample, this.spent);
    const located = { ...found, ...(index > 0 && { case: index - 1 }) };
    for (const check of found.countsAgainst ?? this.demands.listBrokenChecks(found)) {
      const known = this.counterexamples[check];
      if (known === undefined || isClearer(located, known)) this.counterexamples[check] = located;
    }
  }
}

/** Undefined if no run needed a sample, or if one has stopped early. */
function combineSamples(searched: readonly Survival[]): SearchExtent | undefined {
  const unfinished = searched.filter(({ isFinished }) => !isFinished);
  const extents = unfinished.flatMap(({ seeded }) => seeded ?? []);
  if (extents.length === 0 || extents.length < unfinished.length) return undefined;
  return {
    plays: extents.reduce((sum, { plays }) => sum + plays, 0),
    moves: Math.min(...extents.map(({ moves }) => moves)),
  };
}

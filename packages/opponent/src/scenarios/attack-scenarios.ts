/** Plays generated scenarios until their share of the budget is spent, and the answer has faced as many as the solution. */
import { type Baseline, counted } from "@lightcone/base";
import type { Meter } from "@lightcone/simulation";
import { UnseenRun } from "@lightcone/simulation/parts";
import type { Activity } from "../activity.ts";
import { measureAllowance } from "../budget.ts";
import { takeTurns } from "../take-turns.ts";
import { generateAtEdges, generateAtLimits } from "./at-limits.ts";
import { generateAtNumbers } from "./at-numbers.ts";
import { generateByChance } from "./by-chance.ts";
import { withClocks } from "./clocks.ts";
import { createPlainScenario } from "./customers.ts";
import { Dice } from "./dice.ts";
import { enumerateFaults } from "./enumerate-faults.ts";
import { Knowledge } from "./knowledge.ts";
import { generateMajorities } from "./majorities.ts";
import { listUnusualPicks } from "./picks.ts";
import type { Played } from "./play.ts";
import { playToEnd, shortenFaults } from "./play-to-end.ts";
import { generateRaces } from "./races.ts";
import type { FaultKind, Scenario } from "./scenario.ts";
import { generateSequels } from "./sequels.ts";
import { type Scene, stageScenario } from "./stage.ts";

export type ScenariosAttack = {
  /** For each check, the first scenario that breaks it. */
  readonly failures: readonly (Played | undefined)[];
  /** The number of scenarios that have come to their end, by generator, and the most customers in one of them. */
  readonly finished: NonNullable<Baseline["scenarios"]>;
  readonly customers: number;
  /** What the code has spent its events on, if they did not suffice for all scenarios. */
  readonly excess: Activity | undefined;
  /** The kinds of fault that some message of the code allows. */
  readonly possible: ReadonlySet<FaultKind>;
};

export type ScenarioOptions = {
  /** The limit of the work in events, and the limit for the work after the first failure. */
  readonly effort: number;
  readonly effortAfterFailure: number;
  /** The solution's scenarios. The search goes on beyond `effort` until it has played as many. */
  readonly least?: Baseline["scenarios"];
  /** For each check, whether another search has already broken it. */
  readonly isBroken: readonly boolean[];
  readonly numbers: readonly number[];
  readonly meter: Meter;
  readonly seed?: number;
  onPlayed?(played: Played): void;
};

/** The customers of the smaller scenarios at the limits. These are cheap enough to try many pairs of limits. */
const SMALL_CROWD = 12;

/** The share of the allowance with which aimed scenarios keep their long waits, and the part of its rest that each may use. */
const OVERTIME = { share: 0.2, each: 0.25 };

type Source = {
  readonly name: string;
  readonly scenarios: Iterator<Scenario, unknown, Played>;
  /** How its latest scenario has gone. */
  latest?: Played;
  /** Its share of the effort. A generator gets its turn when it has spent least, measured by this. */
  readonly share: number;
  /** A generator with a head start begins later. */
  spent: number;
  /** Whether the lengths of its waits are aimed, so that they are worth more events. */
  readonly isAimed?: true;
  /** Whether most of its faults are long, so that code which polls can never afford them. */
  readonly hasLongFaults?: true;
};

export function attackWithScenarios(scene: Scene, options: ScenarioOptions): ScenariosAttack {
  const search = new Search(scene, options);
  search.spendEffort();
  search.aimAtNumbers();
  search.catchUp();
  return search.report();
}

export const countScenarios = (counts: ScenariosAttack["finished"]): number =>
  Object.values(counts).reduce((sum, count) => sum + count, 0);

class Search {
  private readonly failures: (Played | undefined)[];
  private readonly finished: Record<string, number> = {};
  private customers = 0;
  private spent = 0;
  private overtime: number;
  private costliest: Played | undefined;
  private excess: Activity | undefined;
  private sources: Source[];
  private readonly allowance: number;
  private readonly knowledge: Knowledge;
  private readonly scene: Scene;
  private readonly options: ScenarioOptions;

  constructor(scene: Scene, options: ScenarioOptions) {
    this.scene = scene;
    this.options = options;
    this.failures = options.isBroken.map(() => undefined);
    this.knowledge = new Knowledge(scene, options.numbers, measurePace(scene));
    this.sources = listSources(scene, this.knowledge, options.seed ?? 1);
    this.allowance = measureAllowance(options.effort);
    this.overtime = this.allowance * OVERTIME.share;
  }

  spendEffort(): void {
    const { effort, effortAfterFailure, isBroken } = this.options;
    let limit = effort;
    const goesOn = () => {
      if (this.hasFailed) limit = Math.min(limit, this.spent + effortAfterFailure);
      const hasOpenCheck = this.failures.some((failure, check) => !failure && !isBroken[check]);
      return this.excess === undefined && hasOpenCheck && this.spent < limit;
    };
    takeTurns(this.sources, goesOn, (source) => {
      const scenario = this.take(source);
      if (scenario) this.play(source, scenario);
      return scenario !== undefined;
    });
  }

  /** Chance rarely hits a number of the code, and these scenarios are few. */
  aimAtNumbers(): void {
    const source = { name: "numbers", spent: 0 };
    for (const scenario of generateAtNumbers(this.scene, this.options.numbers))
      if (this.isOpen) this.play(source, scenario);
  }

  /** Plays the scenarios of the solution that costlier code has not reached. */
  catchUp(): void {
    const dice = new Dice(this.options.seed ?? 1, "affordable faults");
    for (let source = this.findFurthestBehind(); source && this.isOpen; source = this.findFurthestBehind()) {
      if (this.spent >= this.allowance) {
        this.excess = this.costliest!.saboteur.activity;
        return;
      }
      const scenario = this.take(source);
      if (scenario === undefined) continue;
      const { length } = scenario.customers;
      const mostMs = source.hasLongFaults
        ? this.knowledge.measureUsualFaultMs(length)
        : this.knowledge.drawAffordableFaultMs(dice, length);
      this.play(source, source.isAimed && this.overtime > 0 ? scenario : shortenFaults(scenario, mostMs));
    }
  }

  report(): ScenariosAttack {
    const { failures, finished, customers, excess, knowledge } = this;
    const possible = new Set(knowledge.targets.map(({ kind }) => kind));
    return { failures, finished, customers, excess, possible };
  }

  private get hasFailed(): boolean {
    return this.options.isBroken.includes(true) || this.failures.some(Boolean);
  }

  private get isOpen(): boolean {
    return this.excess === undefined && !this.hasFailed;
  }

  /** If a generator has fewer scenarios for this code than for the solution, chance makes up for them. */
  private findFurthestBehind(): Source | undefined {
    const { least = {} } = this.options;
    const measureProgress = ({ name }: Source) => (this.finished[name] ?? 0) / (least[name] ?? 0);
    const behind = this.sources.filter((source) => measureProgress(source) < 1);
    if (behind.length > 0) return behind.reduce((a, b) => (measureProgress(b) < measureProgress(a) ? b : a));
    const isShort = countScenarios(this.finished) < countScenarios(least);
    return isShort ? this.sources.find(({ name }) => name === "chance") : undefined;
  }

  /** Undefined if the generator has no more. */
  private take(source: Source): Scenario | undefined {
    const next = source.scenarios.next(source.latest!);
    if (!next.done) return next.value;
    this.sources = this.sources.filter((other) => other !== source);
    return undefined;
  }

  private play(source: Omit<Source, "scenarios" | "share">, scenario: Scenario): void {
    const status = `${counted(countScenarios(this.finished), "scenario")} tried`;
    const meter: Meter = { spend: () => this.options.meter.spend(0, status) };
    // Once a check has failed, the others are worth only a short wait.
    const overtime = source.isAimed && !this.hasFailed ? Math.max(0, this.overtime) * OVERTIME.each : 0;
    const reserve = this.hasFailed ? 0 : this.allowance - this.spent;
    const played = playToEnd(this.scene, scenario, meter, { overtime, reserve });
    source.latest = played;
    source.spent += played.cost;
    this.spent += played.cost;
    if (source.isAimed) this.overtime -= played.cost;
    if (played.cost > (this.costliest?.cost ?? 0)) this.costliest = played;
    this.knowledge.learn(played);
    this.options.onPlayed?.(played);
    if (played.failures === null) {
      this.excess = played.saboteur.activity;
      return;
    }
    this.finished[source.name] = (this.finished[source.name] ?? 0) + 1;
    this.customers = Math.max(this.customers, played.scenario.customers.length);
    for (const [check, failure] of played.failures.entries()) if (failure) this.failures[check] ??= played;
  }
}

function listSources(scene: Scene, knowledge: Knowledge, seed: number): Source[] {
  const customers = scene.mostCustomers;
  // Equal requests rarely race.
  const racing = listUnusualPicks(scene).length > 1 ? 0.6 : 0.15;
  const races = {
    name: "races",
    scenarios: withClocks(scene, seed, generateRaces(scene, knowledge, seed)),
    share: racing,
    spent: 200,
  };
  const atLimits = (name: string, size: number, share: number, spent: number) => ({
    name,
    scenarios: withClocks(scene, seed, generateAtLimits(scene, knowledge, seed, size)),
    share,
    spent,
  });
  return [
    { name: "plain", scenarios: [createPlainScenario(scene)].values(), share: Infinity, spent: 0 },
    {
      name: "chance",
      scenarios: withClocks(scene, seed, generateByChance(scene, knowledge, seed)),
      share: 0.5,
      spent: 0,
    },
    ...(customers > 1 ? [races] : []),
    {
      name: "edges",
      scenarios: withClocks(scene, seed, generateAtEdges(scene, knowledge, seed)),
      share: 0.1,
      spent: 200,
      isAimed: true,
    },
    ...(customers > 0 ? [atLimits("limits", Math.min(customers, SMALL_CROWD), 0.15, 300)] : []),
    ...(customers > SMALL_CROWD ? [atLimits("crowds", customers, 0.25, 1_500)] : []),
    // Without customers, there is little else to vary.
    {
      name: "enumerated",
      scenarios: enumerateFaults(scene, knowledge),
      share: customers > 0 ? 0.12 : 1,
      spent: 100,
      hasLongFaults: true,
    },
    { name: "majorities", scenarios: generateMajorities(scene, knowledge, seed), share: 0.4, spent: 400 },
    {
      name: "sequels",
      scenarios: generateSequels(scene, knowledge, seed),
      share: 0.25,
      spent: 1_000,
      hasLongFaults: true,
    },
  ];
}

/** The events after which a plain scenario has its answer, and those by which the pace of an endless timer is then measured. */
const PACE_EVENTS = 100;

/** The time between two events long after a request. Infinity if the services come to rest. */
function measurePace(scene: Scene): number {
  const { protocol, options } = stageScenario(scene, createPlainScenario(scene));
  const run = new UnseenRun(protocol, options, { onSend: () => [], onTimer() {} });
  run.advance(PACE_EVENTS, Infinity);
  const startMs = run.nowMs;
  const goesOn = run.advance(PACE_EVENTS, Infinity);
  return goesOn ? (run.nowMs - startMs) / PACE_EVENTS : Infinity;
}

/** Runs a scenario without a trace, and judges it by the checks of its scene. */
import { executionOf, type Meter, type Run, type SceneEvent, simulate } from "@lightcone/simulation";
import {
  type CheckFailure,
  endOfRun,
  listChecks,
  resultsOf,
  type RouteErrors,
  sceneEvents,
  UnseenRun,
  withoutPrints,
} from "@lightcone/simulation/parts";
import { describeThrown } from "../describe-thrown.ts";
import { LONGEST_WAIT_MS, Saboteur } from "./saboteur.ts";
import type { Scenario } from "./scenario.ts";
import { type Scene, type Staged, stageScenario } from "./stage.ts";

export type Played = {
  /** With the strikes that have happened in place of its storms. */
  readonly scenario: Scenario;
  readonly staged: Staged;
  readonly saboteur: Saboteur;
  readonly routeErrors: RouteErrors;
  /** One entry for each check. Null if the run was cut short, which proves nothing. */
  readonly failures: readonly (CheckFailure | undefined)[] | null;
  /** A time by which the run shows those failures. */
  readonly untilMs: number;
  /** The events that count toward the budget. */
  readonly cost: number;
};

/** It is told how each of its scenarios has gone. */
export type ScenarioGenerator = Generator<Scenario, void, Played>;

/** The events between two looks at the run. */
const STRIDE = 16;

/** After the last answer and the last fault, a run goes on for this many events, because harm may come late. */
const TAIL = { events: 30, perCustomer: 6 };

/** Without customers, nothing shows that the services have done their work, so a run that does not come to rest goes on for this many events. */
const TAIL_WITHOUT_CUSTOMERS = 1_000;

/** A check may fail only because work is unfinished, so a failure is believed after this many further events, and more for a crowd. */
const LONGEST_TAIL = 3_000;

/** The usual limit of the events before a run's last answer. */
const LONGEST_RUN = { events: 6_000, perCustomer: 60 };

/** A run that spins is shown only for this many events after its last customer and fault. */
const GLANCE = 600;

/** Timers that send nothing are cheap, and must not thin the search. This many are free, and later ones count a quarter. */
const IDLE_TIMERS = { free: 200, weight: 0.25 };

/** Setting up a run and judging it cost about as much as this many events. */
const OVERHEAD = 15;

type Options = {
  /** The events beyond the usual limit that the run may use while faults last or customers are still to come. */
  readonly overtime?: number;
  /** The further events that it may use after that, to decide the waits that are still open. */
  readonly reserve?: number;
  /** If this is given, a failure is believed after so few further events, and must be confirmed later. */
  readonly shortTail?: number;
  /** Whether the same holds for a failure in a run that is still busy. */
  readonly isHasty?: boolean;
};

export const measureUsualLimit = ({ customers }: Scenario): number =>
  LONGEST_RUN.events + LONGEST_RUN.perCustomer * customers.length;

export function playScenario(scene: Scene, given: Scenario, meter: Meter, options: Options = {}): Played {
  const playing = new Playing(scene, given, meter, options);
  const { staged, saboteur, run } = playing;
  const { length } = given.customers;
  const usualTail = length === 0 ? TAIL_WITHOUT_CUSTOMERS : TAIL.events + TAIL.perCustomer * length;
  const longestTail = options.shortTail ?? LONGEST_TAIL + LONGEST_RUN.perCustomer * length;
  const glance = playing.glance(usualTail);
  let verdict = options.isHasty && glance?.failures?.some(Boolean) ? glance : playing.judgeAfter(usualTail);
  const isInDoubt = () => verdict !== glance && verdict.failures?.some(Boolean) && playing.goesOn;
  function lookAgain(tail: number): void {
    const later = playing.judgeAfter(tail);
    // The shorter run shows the same failure in fewer steps.
    if (listReasons(later) !== listReasons(verdict)) verdict = later;
  }
  let tail = usualTail;
  while (isInDoubt() && tail < longestTail) {
    tail = Math.min(2 * tail, longestTail);
    lookAgain(tail);
  }
  // A busy timer can use up the tail while a retry is still to come.
  let faults = -1;
  while (options.shortTail === undefined && isInDoubt() && faults < saboteur.faults.length) {
    faults = saboteur.faults.length;
    playing.awaitTimers();
    lookAgain(longestTail);
  }
  const isLong = playing.work > measureUsualLimit(given);
  if (isLong && glance && listReasons(glance) === listReasons(verdict)) verdict = glance;
  const freeEvents = Math.min(run.idleEvents, IDLE_TIMERS.free) * IDLE_TIMERS.weight;
  const cost = OVERHEAD + playing.work - freeEvents;
  return {
    scenario: { ...given, strikes: saboteur.strikes, storms: [] },
    staged,
    saboteur,
    routeErrors: run.routeErrors,
    ...verdict,
    cost,
  };
}

type Verdict = Pick<Played, "failures" | "untilMs">;

const listReasons = ({ failures }: Verdict) =>
  String(failures?.map((failure) => failure && `${failure.reason}`));

/** The same run with a trace, as an ordinary simulation. */
export function traceScenario(
  { staged, saboteur, untilMs }: Pick<Played, "staged" | "saboteur" | "untilMs">,
  meter: Meter,
): Run {
  const until = { ...staged.options.until, timeMs: untilMs };
  const options = { ...staged.options, faults: [...saboteur.faults], until, onException: "stop" } as const;
  return withoutPrints(() => simulate(staged.protocol as never, options, meter));
}

class Playing {
  readonly staged: Staged;
  readonly saboteur: Saboteur;
  readonly run: UnseenRun;
  goesOn = true;
  private readonly scene: Scene;
  private readonly meter: Meter;
  /** The work and the faults at the latest moment at which a request or a fault was not over. */
  private lastBusy = { work: 0, faults: 0 };
  private readonly mostWork: { readonly inTrouble: number; readonly afterward: number };
  /** The run is busy until this time, because a timer is due then. */
  private awaitedMs = -1;

  constructor(scene: Scene, scenario: Scenario, meter: Meter, { overtime = 0, reserve = 0 }: Options) {
    const inTrouble = measureUsualLimit(scenario) + overtime;
    this.mostWork = { inTrouble, afterward: inTrouble + reserve };
    this.scene = scene;
    this.meter = meter;
    this.staged = stageScenario(scene, scenario);
    this.saboteur = new Saboteur(scene, scenario, this.staged.requests);
    this.run = new UnseenRun(this.staged.protocol, this.staged.options, this.saboteur);
  }

  get work(): number {
    const { events, idleEvents } = this.run;
    return events - idleEvents * (1 - IDLE_TIMERS.weight);
  }

  /** The verdict so far, if the run is still busy long after its trouble. */
  glance(tail: number): Verdict | undefined {
    const { run, saboteur, staged } = this;
    const events = GLANCE + LONGEST_RUN.perCustomer * staged.requests.length;
    let calmWork = 0;
    while (this.goesOn && this.work - this.lastBusy.work < tail && this.work <= this.mostWork.inTrouble) {
      if (run.nowMs <= saboteur.calmMs) calmWork = this.work;
      else if (this.lastBusy.work > calmWork + events) return this.judgeNow();
      this.advance();
    }
    return undefined;
  }

  /** Lets every timer that has been set so far fire before the next judgment. */
  awaitTimers(): void {
    this.awaitedMs = this.saboteur.lastDueMs;
    this.noteWork();
  }

  judgeAfter(tail: number): Verdict {
    const { run, saboteur } = this;
    while (this.goesOn && this.work - this.lastBusy.work < tail) {
      const mostWork = run.nowMs <= saboteur.calmMs ? this.mostWork.inTrouble : this.mostWork.afterward;
      if (this.lastBusy.work > mostWork) return { failures: null, untilMs: run.nowMs };
      this.advance();
    }
    return this.judgeNow() ?? this.judgeAfter(tail);
  }

  /** Undefined if a further fault happens at this very time. */
  private judgeNow(): Verdict | undefined {
    const { run, saboteur } = this;
    // A run with a trace can end only between two times.
    const untilMs = run.nowMs;
    if (this.goesOn) while (run.advance(STRIDE, untilMs)) this.meter.spend(0);
    const hasNewFault = saboteur.faults.length > this.lastBusy.faults && run.exception === null;
    if (!hasNewFault) return { failures: this.judge(untilMs), untilMs };
    this.noteWork();
    return undefined;
  }

  private advance(): void {
    const { run, saboteur } = this;
    const { calmMs } = saboteur;
    const mayGoOn = run.advance(STRIDE, calmMs + LONGEST_WAIT_MS);
    this.goesOn = mayGoOn || (saboteur.calmMs > calmMs && run.exception === null);
    this.meter.spend(0);
    this.noteWork();
  }

  private noteWork(): void {
    const { run, saboteur, staged, scene } = this;
    const isWaiting = run.history.length < 2 * staged.requests.length;
    // After an outage, a pause that doubles can last as long again.
    const dueMs = saboteur.calmMs + (isWaiting ? scene.patienceMs + saboteur.totalMs : 0);
    const isBusy = run.nowMs <= Math.max(dueMs, this.awaitedMs);
    if (isBusy || saboteur.faults.length > this.lastBusy.faults)
      this.lastBusy = { work: this.work, faults: saboteur.faults.length };
  }

  private judge(untilMs: number): (CheckFailure | undefined)[] {
    const { run, saboteur, staged } = this;
    const checks = staged.protocol.picture!.checks!;
    const { exception } = run;
    if (exception !== null) return listChecks(checks).map(() => describeThrown(exception));
    const demands = { requests: staged.requests, mustAnswer: saboteur.faults.length === 0 };
    return resultsOf(checks, this.describeEnd(untilMs), demands).map(({ failure }) => failure);
  }

  /** Most checks read only these fields of the last event. For any other, the scenario runs again with a trace. */
  private describeEnd(untilMs: number): SceneEvent<never> {
    const { run, saboteur, staged, meter } = this;
    const faults = saboteur.sceneFaults.toSorted((a, b) => a.timeMs - b.timeMs);
    const known = {
      states: run.readStates(),
      history: [...run.history],
      down: run.down,
      faults,
      isLast: true,
    };
    let traced: object | undefined;
    function trace(): object {
      const whole = traceScenario({ staged, saboteur, untilMs }, meter);
      const execution = executionOf(whole, { limit: Infinity, size: Infinity });
      return endOfRun(execution, sceneEvents(execution, whole.history, undefined))!;
    }
    return new Proxy(known, {
      get: (target, field) => Reflect.get(field in target ? target : (traced ??= trace()), field),
    }) as unknown as SceneEvent<never>;
  }
}

/** Runs a scenario without a trace, and judges it by the checks of its scene. */
import { executionOf, type Meter, type Run, type SceneEvent, simulate } from "@lightcone/simulation";
import {
  type CheckFailure,
  endOfRun,
  listChecks,
  resultsOf,
  sceneEvents,
  UnseenRun,
  withoutPrints,
} from "@lightcone/simulation/parts";
import { describeThrown } from "../report-failure.ts";
import { Saboteur } from "./saboteur.ts";
import type { Scenario } from "./scenario.ts";
import { type Scene, type Staged, stageScenario } from "./stage.ts";

export type Played = {
  /** With the strikes that have happened in place of its storms. */
  readonly scenario: Scenario;
  readonly staged: Staged;
  readonly saboteur: Saboteur;
  /** One entry for each check. Null if the run was cut short, which proves nothing. */
  readonly failures: readonly (CheckFailure | undefined)[] | null;
  /** A time by which the run shows those failures. */
  readonly untilMs: number;
  /** The events that count toward the budget. */
  readonly cost: number;
};

/** The events between two looks at the run. */
const STRIDE = 16;

/** After the last answer and the last fault, a run goes on for this many events, because harm may come late. */
const TAIL = { events: 30, perCustomer: 6 };

/** A check may fail only because work is unfinished, so a failure is believed after this many further events, and more for a crowd. */
const LONGEST_TAIL = 3_000;

/** A run is cut short if it needs more events than this before its last answer. */
const LONGEST_RUN = { events: 6_000, perCustomer: 60 };

/** Timers that send nothing are cheap, and must not thin the search. This many are free, and later ones count a quarter. */
const IDLE_TIMERS = { free: 200, weight: 0.25 };

/** Setting up a run and judging it cost about as much as this many events. */
const OVERHEAD = 15;

/** No timer is awaited for longer than this after the last fault. */
const LONGEST_WAIT_MS = 172_800_000;

export function playScenario(
  scene: Scene,
  given: Scenario,
  meter: Meter,
  longestTail = LONGEST_TAIL + LONGEST_RUN.perCustomer * given.customers.length,
): Played {
  const playing = new Playing(scene, given, meter);
  const { staged, saboteur, run } = playing;
  let tail = TAIL.events + TAIL.perCustomer * given.customers.length;
  let verdict = playing.judgeAfter(tail);
  while (verdict.failures?.some(Boolean) && playing.goesOn && tail < longestTail) {
    tail = Math.min(2 * tail, longestTail);
    const later = playing.judgeAfter(tail);
    // The shorter run shows the same failure in fewer steps.
    if (listReasons(later) !== listReasons(verdict)) verdict = later;
  }
  const strikes = saboteur.struck.map(
    ({ link: _link, request: _request, atMs: _at, message: _sent, ...strike }) => strike,
  );
  const freeEvents = Math.min(run.idleEvents, IDLE_TIMERS.free) * IDLE_TIMERS.weight;
  const cost = OVERHEAD + playing.work - freeEvents;
  return { scenario: { ...given, strikes, storms: [] }, staged, saboteur, ...verdict, cost };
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

  constructor(scene: Scene, scenario: Scenario, meter: Meter) {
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

  judgeAfter(tail: number): Verdict {
    const { run, saboteur } = this;
    const mostWork = LONGEST_RUN.events + LONGEST_RUN.perCustomer * this.staged.requests.length;
    while (this.goesOn && this.work - this.lastBusy.work < tail) {
      if (this.lastBusy.work > mostWork) return { failures: null, untilMs: run.nowMs };
      this.advance();
    }
    // A run with a trace can end only between two times.
    const untilMs = run.nowMs;
    if (this.goesOn) while (run.advance(STRIDE, untilMs)) this.meter.spend(0);
    const hasNewFault = saboteur.faults.length > this.lastBusy.faults && run.exception === null;
    if (!hasNewFault) return { failures: this.judge(untilMs), untilMs };
    this.noteWork();
    return this.judgeAfter(tail);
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
    const isBusy = run.nowMs <= saboteur.calmMs + (isWaiting ? scene.patienceMs + saboteur.totalMs : 0);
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

/** Makes moves in one run, lets each play settle, judges it, and counts the events. */
import { movesIn } from "@lightcone/contract/moves";
import { Mistake, type Run } from "@lightcone/simulation";
import { isLive, keepsPast } from "@lightcone/simulation/parts";
import { endOfFault, measureHorizon } from "../rules/turns.ts";
import { judgePlay, listFailedChecks, type Refutation } from "./judge-play.ts";
import { hasUnansweredRequest, outlastsPatience } from "./patience.ts";
import { findFailingBeginning, isEndless } from "./plain-run.ts";
import {
  createSimulator,
  measureRun,
  type Observer,
  type OpponentTurn,
  type Play,
  type Simulator,
} from "./play.ts";
import type { RoundRules } from "./round-rules.ts";
import type { ScheduledMove } from "./schedule-move.ts";
import { isUndecided, settle, SETTLE_LIMITS, type SettleLimits } from "./settle.ts";
import { Situation } from "./situation.ts";

/** Code may poll all through a long delay. Such a play is left out once it has added this many events to the run. */
const LONGEST_WAIT = 8_000;

export class Player {
  /** The work so far, in events. */
  spent = 0;
  /** The first play in which a check fails, perhaps only because its events ran out during a wait. */
  undecided: Play | undefined;
  readonly run: Run;
  readonly rules: RoundRules;
  readonly meter: Observer;
  readonly hasClocks: boolean;
  /** How long a run goes on after a move, in microseconds. */
  readonly horizon: number;
  /** The limit for one run. */
  private mostEvents = Infinity;
  private settled: Play | undefined;
  private readonly judged: Simulator;
  /** The same with the author's views, if a move chooses its node by a role. */
  private readonly viewed: Simulator;
  private readonly ownDelayMs: number;
  /** The longest run of an endless play. It is shown only up to its failure, but its end may excuse that. */
  private readonly endings = new WeakMap<Play, Play>();

  constructor(run: Run, rules: RoundRules, meter: Observer) {
    this.run = run;
    this.rules = rules;
    this.meter = meter;
    this.hasClocks = run.options.model.clocks.kind !== "none";
    const actions = rules.plans.flat(2).flatMap((move) => move.actions);
    this.ownDelayMs = Math.max(0, ...actions.map(({ kind, forMs = 0 }) => (kind === "delay" ? forMs : 0)));
    const { repair: _repair, duty: _duty, missed: _missed, ...goal } = rules.goal;
    const silent = run.drawn({ narrate: () => undefined, label: () => "", moves: {}, goal });
    this.judged = this.createCountingSimulator(silent.drawn({ view: () => ({}) }));
    const hasRoles = actions
      .filter(({ kind }) => kind !== "lose" && kind !== "delay" && kind !== "repair")
      .some(({ targets }) => targets.some((target) => !run.nodes.includes(target)));
    this.viewed = hasRoles ? this.createCountingSimulator(silent) : this.judged;
    this.horizon = measureHorizon(this.judged.start.execution);
  }

  /** The settled run without a move. */
  get plain(): Play {
    return (this.settled ??= this.settle([]));
  }

  /** Whether the run without a move never ends, or leaves a request unanswered although no node has crashed. */
  get isStuck(): boolean {
    const { execution } = this.plain;
    const hasCrash = execution.events.some(({ kind }) => kind === "crash");
    return isEndless(this.judged.start.execution) || (!hasCrash && hasUnansweredRequest(execution));
  }

  /** Repeats an earlier play, to choose a further move in it. A search keeps only turns, so that it needs little memory. */
  repeat(turns: readonly OpponentTurn[]): Play {
    return this.viewed.after(turns);
  }

  /** The outcome of these turns. */
  settle(turns: readonly OpponentTurn[], limits = SETTLE_LIMITS.plain): Play {
    const { hasClocks, rules, run } = this;
    // Only failed checks get a second, longer look.
    const endsWhenQuiescent = rules.hasChecks && rules.goal.atEnd === undefined && isLive(run.protocol);
    const short = this.judged.after(turns);
    const long = settle(this.judged, short, limits, { hasClocks, endsWhenQuiescent });
    return listFailedChecks(long).length > 0 ? this.confirmFailure(short, long) : long;
  }

  /**
   * Null if the model forbids the move, or if it would change the past.
   * @param isPlain whether each move of the play waits for the one before it
   */
  tryMove(play: Play, scheduled: ScheduledMove, isPlain = false): Play | null {
    const { hasChecks, hasLongDelays } = this.rules;
    const earlier = movesIn(play.turns);
    const ends = [...earlier, scheduled].flatMap(({ now, edits }) =>
      edits.map(({ edit }) => endOfFault(play.execution, now.micros, edit)),
    );
    // Checks are about the whole scene, whose own requests and faults may come after the horizon of a move.
    const least = hasChecks ? this.judged.start.execution.endedAt : 0;
    const until = Math.max(least, Math.max(...ends) + this.horizon);
    const usual: SettleLimits = hasChecks ? SETTLE_LIMITS.checked : SETTLE_LIMITS.other;
    if (hasLongDelays) this.mostEvents = this.run.metrics.events + LONGEST_WAIT;
    try {
      const next = this.settle([...earlier, { ...scheduled, until }], isPlain ? SETTLE_LIMITS.plain : usual);
      const now = new Situation(play.execution, scheduled.now.micros);
      return keepsPast(play.execution, next.execution, now) ? next : null;
    } catch (error) {
      if (error instanceof Mistake) return null;
      throw error;
    } finally {
      this.mostEvents = Infinity;
    }
  }

  /** Null if the play counts against no check. */
  judge(play: Play): Refutation | null {
    const { demands, hasLongDelays = false } = this.rules;
    const found = judgePlay(play);
    const ending = this.findEnding(play);
    const isOpen = found?.failedChecks !== undefined && isUndecided(ending);
    // The search with long delays can only refute.
    if (isOpen && !hasLongDelays) this.undecided ??= ending;
    return demands.weigh(play, found, {
      hasLongDelay: hasLongDelays,
      ownDelayMs: this.ownDelayMs,
      excusesWaiting: () => isOpen || outlastsPatience(ending, this.findEnding(this.plain).execution),
    });
  }

  /** Null unless the run without a move is too large to be judged, and its beginning fails a check. */
  judgeBeginning(): Refutation | null {
    const beginning = findFailingBeginning(this.judged, this.plain);
    const found = beginning && this.judge(beginning);
    return found && { ...found, isBeginning: true };
  }

  private findEnding(play: Play): Play {
    return this.endings.get(play) ?? play;
  }

  /** A check may fail only because the run was cut off, so a failure gets all the time that any play gets. */
  private confirmFailure(short: Play, failing: Play): Play {
    const { plain } = SETTLE_LIMITS;
    const long = settle(this.judged, failing, plain, { hasClocks: this.hasClocks, isInDoubt: true });
    const goesOnForever = long.execution.total >= plain.events;
    if (!goesOnForever || listFailedChecks(short).join() !== listFailedChecks(long).join()) return long;
    this.endings.set(short, long);
    return short;
  }

  private createCountingSimulator(run: Run): Simulator {
    let events = 0;
    const spend: Observer["spend"] = (spent) => {
      this.meter.spend(spent);
      events += spent;
      if (events <= this.mostEvents) return;
      this.spent += events;
      throw new Mistake("The run with this delay is too long to be judged.");
    };
    const simulator = createSimulator(run, { spend, onRun: this.meter.onRun });
    const after = (turns: readonly OpponentTurn[]) => {
      events = 0;
      const play = simulator.after(turns);
      this.spent += measureRun(play.execution.total);
      return play;
    };
    return { ...simulator, after };
  }
}

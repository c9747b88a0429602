import type { Found } from "../../search/found.ts";
import type { Transition, TransitionSystem } from "../transition-system.ts";
import { targetOf, uncheckedTransitionsFrom } from "../transitions-from.ts";
import type { CodeIdentities } from "./code-identities.ts";
import type { EncodedFrontier } from "./encoded-frontier.ts";
import { Successors } from "./successors.ts";

/** The parts of `SystemSpace` that check states and transitions. */
interface Checks<State> {
  readonly system: TransitionSystem<State>;
  readonly isWithin: ((state: State) => boolean) | null;
  /** Counts an expanded state. Returns true if it is due for a spot check. */
  isCheckDue(): boolean;
  transitions(state: State, isChecked: boolean): readonly Transition<State>[];
  /** Checks the properties of a new state. */
  judge(found: Found, state: State, place: number): void;
}

/** A state whose successors are listed. */
class Upcoming {
  /** The number of its transitions within the bounds. */
  generated = 0;
  /** Its successors in `Successors`, from `start` up to but not including `end`. */
  start = 0;
  end = 0;
  /** With bounds: the step of each transition within them. */
  steps: readonly number[] | null = null;
}

/** Reads from a large table overlap if they directly follow one another, and gain little beyond about 200 at once. */
const mostSuccessors = 160;
const mostStates = 64;

/** A smaller table stays in the processor's cache, so reading ahead would gain nothing. */
const leastStatesToReadAhead = 4_096;

/**
 * Expands states that have codes. A breadth-first search lists the successors of several states of one level at once, so
 * that it waits for memory once for all of them. Counts, properties and errors wait for each state's turn, so the
 * results do not depend on reading ahead.
 *
 * Every listed state must be expanded, because `Successors` leaves its targets out of later lists. So a worker of a team
 * lists states only up to the next one that it skips.
 */
export class PackedSearch<State> {
  private readonly checks: Checks<State>;
  private readonly identities: CodeIdentities<State>;
  private readonly frontier: EncodedFrontier<State>;
  private readonly successors: Successors<State>;
  /** The listed states: from `next` up to but not including `count`. */
  private readonly upcoming = [new Upcoming()];
  private next = 0;
  private count = 0;
  /** The error of the state after the listed ones. */
  private failure: { readonly error: unknown } | null = null;
  /** The number of states of the current level that are still in the queue. */
  private leftInLevel = 0;

  constructor(checks: Checks<State>, identities: CodeIdentities<State>, frontier: EncodedFrontier<State>) {
    this.checks = checks;
    this.identities = identities;
    this.frontier = frontier;
    this.successors = new Successors(identities.encode);
  }

  /** Adds the successors of the state at a place. */
  expand(found: Found, place: number): void {
    if (this.next === this.count) this.listFrom(found, place);
    const { generated, start, end, steps } = this.upcoming[this.next++]!;
    const { identities } = this.successors;
    found.generated += generated - (end - start);
    for (let i = start; i < end; i++)
      if (found.meets(identities[i << 1]!, identities[(i << 1) | 1]!)) this.admit(found, place, i, steps);
  }

  /** Drops the next state, which is not listed. */
  skip(found: Found, place: number): void {
    if (this.leftInLevel <= 0) this.leftInLevel = this.frontier.queued;
    this.leftInLevel--;
    this.frontier.take(found, place);
  }

  /** Stores a new successor and checks its properties. */
  private admit(found: Found, parent: number, successor: number, steps: readonly number[] | null): void {
    const { records, starts } = this.successors;
    const at = starts[successor]!;
    const step = steps === null ? records[at]! : steps[records[at]!]!;
    const length = records[at + 1]!;
    const place = this.frontier.putCode(found, parent, step, records, at + 2, length);
    this.checks.judge(found, this.frontier.stateOf(records, at + 2, length), place);
  }

  private listFrom(found: Found, place: number): void {
    const { successors, upcoming } = this;
    if (this.failure !== null) throw this.failure.error;
    if (this.leftInLevel <= 0) this.leftInLevel = this.frontier.queued;
    const readsAhead = found.visited.size >= leastStatesToReadAhead;
    const most = readsAhead ? Math.min(mostStates, this.leftInLevel, found.inARow) : 1;
    this.next = this.count = 0;
    successors.clear();
    try {
      do {
        if (this.count === upcoming.length) upcoming.push(new Upcoming());
        this.leftInLevel--;
        this.list(found, place, upcoming[this.count]!);
      } while (++this.count < most && successors.count < mostSuccessors);
    } catch (error) {
      if (this.count === 0) throw error;
      this.failure = { error };
    }
    found.visited.foresee(successors.identities, successors.count);
  }

  /** Lists the next state. Only a search without a queue needs its place, and that one lists one state at a time. */
  private list(found: Found, place: number, upcoming: Upcoming): void {
    const { checks, frontier, successors } = this;
    const state = frontier.take(found, place);
    let transitions = checks.isCheckDue()
      ? checks.transitions(state, true)
      : uncheckedTransitionsFrom(checks.system, state);
    if (checks.isWithin !== null)
      transitions = pick(transitions, (upcoming.steps = stepsWithin(transitions, checks.isWithin)));
    this.identities.spotCheckAll(transitions);
    upcoming.generated = transitions.length;
    upcoming.start = successors.count;
    successors.add(frontier, transitions);
    upcoming.end = successors.count;
  }
}

function stepsWithin<State>(
  transitions: readonly Transition<State>[],
  isWithin: (state: State) => boolean,
): number[] {
  const steps: number[] = [];
  for (let step = 0; step < transitions.length; step++)
    if (isWithin(targetOf(transitions[step]))) steps.push(step);
  return steps;
}

const pick = <Element>(list: readonly Element[], indexes: readonly number[]): Element[] =>
  indexes.map((index) => list[index]!);

import type { Transition, TransitionSystem } from "../transition-system.ts";
import { transitionsFrom } from "../transitions-from.ts";
import { copyOf, type Fields, isCopyable } from "./copies.ts";
import { isObject } from "./same-data.ts";

/** The search may repeat this many calls of `next`, and one more for every other call. */
const freeRepetitions = 1_000;

const mark = Symbol("Does next spread its argument?");

/**
 * Decides which successors the search may replace with equal data. It leaves the constants of a system alone, because
 * `next` might ask whether `state === done`. A second call of `next` shows which objects are constants: it returns them
 * again. The call is left out if a successor has taken over an object from its source, and so was built from it, unless
 * that object is a known constant or the source is spot-checked.
 */
export class Constants<State> {
  private readonly system: TransitionSystem<State>;
  /** The objects in fields that are known to be constants. */
  private readonly values = new Set<object>();
  /** Whether replacing states pays. The first state decides, and too many repetitions end it. */
  isActive: boolean;
  private credit = freeRepetitions;
  private source: State | null = null;
  private isChecked = false;
  private again: readonly Transition<State>[] | null = null;

  constructor(system: TransitionSystem<State>, mayCopy: boolean) {
    this.isActive = mayCopy;
    this.system = system;
  }

  /** Announces the state whose successors follow. */
  consider(source: State, transitions: readonly Transition<State>[], isChecked: boolean): void {
    if (this.source === null) this.isActive &&= this.begins(source, transitions);
    this.credit += 0.5;
    if (this.credit < 0) this.isActive = false;
    this.source = source;
    this.isChecked = isChecked;
    this.again = null;
  }

  mayReplace(after: unknown, step: number): after is Fields {
    const { source } = this;
    if (!this.isActive || !isObject(source) || !isCopyable(after)) return false;
    if (!this.isChecked && this.sharesValue(source, after)) return true;
    if (this.again === null) {
      this.credit--;
      this.again = transitionsFrom(this.system, source);
    }
    const twin = this.again[step]?.state;
    if (twin === after) this.note(after, () => true);
    else if (isObject(twin))
      this.note(after, (key) => after[key] === twin[key] && after[key] !== source[key]);
    return twin !== after;
  }

  /** Whether `next` spreads its argument, and passes on an object. If so, notes the constants in the initial states. */
  private begins(source: State, transitions: readonly Transition<State>[]): boolean {
    if (
      !isCopyable(source) ||
      !transitions.some(({ state }) => isObject(state) && this.sharesValue(source, state))
    )
      return false;
    try {
      const marked = transitionsFrom(this.system, Object.assign(copyOf(source), { [mark]: true }));
      if (!marked.some(({ state }) => isObject(state) && mark in state)) return false;
    } catch {
      return false; // `next` needs the initial state itself
    }
    for (const state of this.system.initial) if (isObject(state)) this.note(state, () => true);
    return true;
  }

  private sharesValue(source: Fields, after: Fields): boolean {
    for (const key in after) {
      const value = after[key];
      if (isObject(value) && value === source[key] && !this.values.has(value)) return true;
    }
    return false;
  }

  private note(state: Fields, isConstant: (key: string) => boolean): void {
    for (const key in state) {
      const value = state[key];
      if (isObject(value) && isConstant(key)) this.values.add(value);
    }
  }
}

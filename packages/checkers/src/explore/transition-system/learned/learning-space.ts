import type { Found } from "../../search/found.ts";
import type { Space, SpaceStep } from "../../search/space.ts";
import type { SystemSpace } from "../system-space.ts";
import type { Transition } from "../transition-system.ts";
import type { Payoff } from "./payoff.ts";
import { isCopyable } from "./records.ts";
import { RowSearch } from "./row-search.ts";
import { mostFields } from "./rows.ts";
import { isObject } from "./same-data.ts";

/**
 * The state space of a system whose states are objects. It looks up the successors of a state if it has learned them
 * from a similar one, and calls `next` otherwise. Both ways give the same identities in the same order, so the search
 * can change between them at any state. A state waits as a row in the store, or as an object in the frontier.
 */
export class LearningSpace<State> implements Space<State> {
  private readonly plain: SystemSpace<State>;
  private readonly payoff: Payoff;
  /** Null until the first state is converted to a row. That state decides the keys of rows. */
  private rows: RowSearch<State> | null = null;

  constructor(plain: SystemSpace<State>, payoff: Payoff) {
    this.plain = plain;
    this.payoff = payoff;
  }

  get bytes(): number {
    return this.plain.bytes + (this.rows?.bytes ?? 0);
  }

  begin(found: Found): void {
    this.plain.begin(found);
  }

  expand(found: Found, place: number): void {
    const { plain, rows } = this;
    const isChecked = plain.isCheckDue();
    this.payoff.countState();
    const isRow = rows !== null && rows.take(found, place);
    if (isRow && !isChecked && rows.expand(found, place)) return;
    const state = isRow ? rows.state() : plain.frontier.take(found, place);
    const transitions = plain.transitions(state, isChecked);
    if (isChecked) this.payoff.sample(isPromising(state, transitions));
    const hasRow = isRow || this.converts(state, transitions);
    if (hasRow && this.rows!.expandWith(found, place, transitions, !isRow)) return;
    plain.offerAll(found, place, state, transitions);
    this.rows?.copies.search(state, transitions);
  }

  skip(found: Found, place: number): void {
    if (!this.rows?.take(found, place)) this.plain.skip(found, place);
  }

  initial(): readonly SpaceStep<State>[] {
    return this.plain.initial();
  }

  steps(state: State): readonly SpaceStep<State>[] {
    return this.plain.steps(state);
  }

  reach(state: State, unreached: Set<string>): void {
    this.plain.reach(state, unreached);
  }

  /** Converts a waiting object to a row, if that may pay. */
  private converts(state: State, transitions: readonly Transition<State>[]): boolean {
    const { rows, payoff } = this;
    if (rows?.isRefuted || !payoff.allowsConversion() || !payoff.allowsProbes(rows?.bytes ?? 0)) return false;
    if (!isPromising(state, transitions) || !isCopyable(state)) return false;
    payoff.record("conversion");
    if (rows === null) {
      const keys = Object.keys(state);
      if (keys.length > mostFields) return false;
      this.rows = new RowSearch(this.plain, keys, payoff);
    }
    return this.rows!.convert(state);
  }
}

/** Whether the state is a record with an object that all transitions pass through, and that `next` may thus ignore. */
function isPromising(state: unknown, transitions: readonly Transition<unknown>[]): boolean {
  if (!isObject(state) || Object.getPrototypeOf(state) !== Object.prototype || transitions.length === 0)
    return false;
  for (const key in state) {
    const value = state[key];
    if (isObject(value) && transitions.every(({ state: after }) => isObject(after) && after[key] === value))
      return true;
  }
  return false;
}

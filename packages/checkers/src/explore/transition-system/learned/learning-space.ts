import { truth } from "@lightcone/simulation/parts";
import type { Strategy } from "../../exploration.ts";
import type { Found } from "../../search/found.ts";
import type { Space, SpaceStep } from "../../search/space.ts";
import { isSpotChecked } from "../../spot-checks.ts";
import { absent } from "../../table/pair-table.ts";
import { type Frontier, frontierFor } from "../frontier.ts";
import { type Identities, identitiesOf } from "../identities.ts";
import { pureTransitions } from "../pure-transitions.ts";
import { StructuralHash } from "../structural-hash.ts";
import type { Transition, TransitionSystem } from "../transition-system.ts";
import { transitionsFrom } from "../transitions-from.ts";
import type { Payoff } from "./payoff.ts";
import { mostFields } from "./rows.ts";
import { isObject } from "./same-data.ts";
import { TransitionTree } from "./transition-tree.ts";

/** For this many states at first, the search checks that `next` does not change them. */
const checkedStates = 200;

/** The search relies on leaves only after this number of them has predicted what `next` returns. */
const trialLeaves = 32;

/**
 * The state space of a system whose states are objects. It looks up the successors of a state if it has learned them
 * from a similar one, and calls `next` otherwise. Both ways give the same identities in the same order, so the search
 * can change between them at any state. A successor from a leaf waits as a row in the store, any other as an object.
 */
export class LearningSpace<State> implements Space<State> {
  /** Serves random walks and liveness checks, which read states one at a time. */
  private readonly plain: Space<State>;
  private readonly system: TransitionSystem<State>;
  private readonly isWithin: ((state: State) => boolean) | null;
  private readonly payoff: Payoff;
  private readonly identities: Identities<State>;
  private readonly objects: Frontier<State>;
  private readonly always: readonly { readonly name: string; readonly holds: (state: State) => boolean }[];
  private readonly hash = new StructuralHash();
  private readonly row = new Int32Array(mostFields);
  /** For each step of a leaf: the two words of its target's identity. */
  private words = new Int32Array(0);
  private tree: TransitionTree | null = null;
  private expanded = 0;
  private confirmed = 0;
  /** True after a leaf was wrong. Then `next` is not a function of a state's content, and learning ends for good. */
  private isRefuted = false;

  constructor(
    plain: Space<State>,
    system: TransitionSystem<State>,
    isWithin: ((state: State) => boolean) | null,
    strategy: Strategy,
    payoff: Payoff,
  ) {
    this.plain = plain;
    this.system = system;
    this.isWithin = isWithin;
    this.payoff = payoff;
    this.identities = identitiesOf(system);
    this.objects = frontierFor(system, strategy);
    this.always = Object.entries(system.always ?? {}).map(([name, holds]) => ({ name, holds }));
  }

  get bytes(): number {
    return this.objects.bytes + (this.tree?.bytes ?? 0);
  }

  begin(found: Found): void {
    this.system.initial.forEach((state, i) => this.offer(found, state, -1, i));
  }

  expand(found: Found, place: number): void {
    const isWatched = isSpotChecked(this.expanded++, checkedStates);
    this.payoff.record("state");
    const isRow = this.readRow(found, place);
    const known =
      isRow && !this.isRefuted
        ? this.tree!.leafOf(this.row, !isWatched && this.payoff.allowsProbes(this.tree!.bytes))
        : absent;
    if (known !== absent && !isWatched) return this.follow(found, place, known);
    const state = isRow ? this.rebuilt(this.row) : this.objects.take(found, place);
    const transitions = isWatched
      ? pureTransitions(this.system, state, this.hash)
      : transitionsFrom(this.system, state);
    if (isWatched) this.payoff.sample(isPromising(state, transitions));
    const leaf = this.confirmedLeaf(state, transitions, known, isRow);
    if (leaf !== absent) return this.follow(found, place, leaf);
    this.identities.compareWith(state);
    for (let step = 0; step < transitions.length; step++)
      this.offer(found, transitions[step]!.state, place, step);
  }

  skip(found: Found, place: number): void {
    if (!this.readRow(found, place)) this.objects.take(found, place);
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

  /** Reads the state at a place into `row`. Returns false if the state waits as an object. */
  private readRow(found: Found, place: number): boolean {
    return this.tree !== null && found.store.read(place, this.row) > 0;
  }

  private rebuilt(row: Int32Array): State {
    return this.tree!.rows.stateOf(row) as State;
  }

  /**
   * The leaf that gives the same transitions as `next` did, or `absent`. An object may be more than its row shows, a
   * constant for example, so the search never uses its leaf unchecked. A row comes with its `known` leaf.
   */
  private confirmedLeaf(
    state: State,
    transitions: readonly Transition<State>[],
    known: number,
    isRow: boolean,
  ): number {
    if (this.isRefuted) return absent;
    try {
      const leaf = isRow ? known : this.leafOf(state, transitions);
      return leaf !== absent && this.confirms(leaf, transitions) ? leaf : absent;
    } catch {
      this.isRefuted = true; // data that is nested too deeply, for example; the ordinary way reports real mistakes
      return absent;
    }
  }

  /** Converts an object to `row` and returns its leaf, or `absent`. The first such object decides the keys of rows. */
  private leafOf(state: State, transitions: readonly Transition<State>[]): number {
    if (!this.payoff.allowsConversion(this.tree?.bytes ?? 0) || !isPromising(state, transitions))
      return absent;
    this.payoff.record("conversion");
    if (this.tree === null) {
      const keys = Object.keys(state as object);
      if (keys.length > mostFields) return absent;
      this.tree = new TransitionTree(this.system as TransitionSystem<unknown>, keys, this.payoff);
    }
    return this.tree.rows.write(state, this.row, null) ? this.tree.leafOf(this.row, true) : absent;
  }

  /** Compares a leaf with the transitions that `next` returned for `row`. Returns true if the search may use it. */
  private confirms(leaf: number, transitions: readonly Transition<State>[]): boolean {
    const { row } = this;
    const tree = this.tree!;
    this.isRefuted =
      tree.count(leaf) !== transitions.length ||
      transitions.some(({ state }, step) => !tree.rows.matches(state, tree.successor(leaf, step, row)));
    return !this.isRefuted && ++this.confirmed > trialLeaves;
  }

  /** Adds the successors that a leaf gives for `row`. */
  private follow(found: Found, place: number, leaf: number): void {
    const { row, isWithin } = this;
    const tree = this.tree!;
    this.payoff.record("hit");
    const count = tree.count(leaf);
    if (2 * count > this.words.length) this.words = new Int32Array(4 * count);
    const { words } = this;
    tree.identify(leaf, row, words);
    found.visited.foresee(words, count);
    for (let step = 0; step < count; step++) {
      if (isWithin !== null && !isWithin(this.rebuilt(tree.successor(leaf, step, row)))) continue;
      if (!found.meets(words[2 * step]!, words[2 * step + 1]!)) continue;
      const after = tree.successor(leaf, step, row);
      this.judge(found, this.rebuilt(after), found.keep(place, step, after, after.length));
    }
  }

  private offer(found: Found, state: State, parent: number, step: number): void {
    const { identities } = this;
    if (this.isWithin !== null && !this.isWithin(state)) return;
    identities.take(state);
    if (found.meets(identities.low, identities.high))
      this.judge(found, state, this.objects.put(found, parent, step, state));
  }

  /** Checks the properties of a new state. */
  private judge(found: Found, state: State, place: number): void {
    for (const { name, holds } of this.always) {
      if (truth("property", name, holds(state))) continue;
      found.breaks(name, place);
      break;
    }
    this.plain.reach(state, found.unreached);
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

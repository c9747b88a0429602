import { truth } from "@lightcone/simulation/parts";
import type { Strategy } from "../exploration.ts";
import type { Fairness } from "../liveness/graph.ts";
import type { Found } from "../search/found.ts";
import type { Space, SpaceStep } from "../search/space.ts";
import { isSpotChecked } from "../spot-checks.ts";
import { type Frontier, frontierFor } from "./frontier.ts";
import { type Identities, identitiesOf } from "./identities.ts";
import { CodeIdentities } from "./packed/code-identities.ts";
import { EncodedFrontier } from "./packed/encoded-frontier.ts";
import { PackedSearch } from "./packed/packed-search.ts";
import { pureTransitions } from "./pure-transitions.ts";
import { StructuralHash } from "./structural-hash.ts";
import { checkSymmetry } from "./symmetry-check.ts";
import type { Predicates, Transition, TransitionSystem } from "./transition-system.ts";
import { transitionsFrom } from "./transitions-from.ts";

/**
 * For this many states at first, the search checks that `next` does not change them and that the declared symmetry is
 * one.
 */
const checkedStates = 200;

const anyAction = -1;

type Named<State> = readonly { readonly name: string; readonly holds: (state: State) => boolean }[];

const named = <State>(predicates: Predicates<State> | undefined): Named<State> =>
  Object.entries(predicates ?? {}).map(([name, holds]) => ({ name, holds }));

/** The state space of a transition system. */
export class SystemSpace<State> implements Space<State> {
  readonly system: TransitionSystem<State>;
  readonly isWithin: ((state: State) => boolean) | null;
  readonly frontier: Frontier<State>;
  private readonly identities: Identities<State>;
  /** For states with codes and without symmetry. */
  private readonly packed: PackedSearch<State> | null;
  readonly always: Named<State>;
  readonly sometimes: Named<State>;
  private readonly actions = new Map<string, number>();
  private readonly fairness: Fairness[] = [];
  private readonly hash = new StructuralHash();
  private expanded = 0;

  constructor(
    system: TransitionSystem<State>,
    isWithin: ((state: State) => boolean) | null,
    strategy: Strategy,
  ) {
    this.system = system;
    this.isWithin = isWithin;
    const identities = (this.identities = identitiesOf(system));
    const source = (this.frontier = frontierFor(system, strategy));
    this.packed =
      identities instanceof CodeIdentities && source instanceof EncodedFrontier
        ? new PackedSearch(this, identities, source)
        : null;
    this.always = named(system.always);
    this.sometimes = named(system.sometimes);
  }

  get bytes(): number {
    return this.frontier.bytes;
  }

  begin(found: Found): void {
    this.system.initial.forEach((state, i) => this.offer(found, state, -1, i));
  }

  expand(found: Found, place: number): void {
    if (this.packed !== null) return this.packed.expand(found, place);
    const state = this.frontier.take(found, place);
    this.offerAll(found, place, state, this.transitions(state, this.isCheckDue()));
  }

  /** Adds the successors that `next` returned for the state at a place. */
  offerAll(found: Found, place: number, state: State, transitions: readonly Transition<State>[]): void {
    this.identities.compareWith(state);
    for (let step = 0; step < transitions.length; step++)
      this.offer(found, transitions[step]!.state, place, step);
  }

  skip(found: Found, place: number): void {
    if (this.packed !== null) return this.packed.skip(found, place);
    this.frontier.take(found, place);
  }

  initial(): SpaceStep<State>[] {
    return this.system.initial.map((state) => this.stepTo(state, anyAction));
  }

  steps(state: State): SpaceStep<State>[] {
    const transitions = this.transitions(state, this.isCheckDue());
    this.identities.compareWith(state);
    return transitions.map(({ label, state: after }) => this.stepTo(after, this.action(label)));
  }

  reach(state: State, unreached: Set<string>): void {
    if (unreached.size === 0) return;
    for (const { name, holds } of this.sometimes)
      if (unreached.has(name) && truth("property", name, holds(state))) unreached.delete(name);
  }

  readonly fairnessOf = (action: number): Fairness =>
    action === anyAction ? "weak" : this.fairness[action]!;

  /** Counts an expanded state. Returns true if it is due for a spot check. */
  isCheckDue(): boolean {
    return isSpotChecked(this.expanded++, checkedStates);
  }

  transitions(state: State, isChecked: boolean): readonly Transition<State>[] {
    return isChecked ? this.checkedTransitions(state) : transitionsFrom(this.system, state);
  }

  /** Checks the properties of a new state. */
  judge(found: Found, state: State, place: number): void {
    const broken = this.broken(state);
    if (broken !== null) found.breaks(broken, place);
    this.reach(state, found.unreached);
  }

  private checkedTransitions(state: State): readonly Transition<State>[] {
    this.checkSymmetry(state);
    return pureTransitions(this.system, state, this.hash);
  }

  /** The number of a label's action. Without `fair`, all transitions are one action, which is weakly fair. */
  private action(label: string): number {
    if (!this.system.fair) return anyAction;
    const known = this.actions.get(label);
    if (known !== undefined) return known;
    const fair = this.system.fair(label);
    const action = this.fairness.push(fair === true ? "weak" : fair === false ? "none" : fair) - 1;
    this.actions.set(label, action);
    return action;
  }

  private offer(found: Found, state: State, parent: number, step: number): void {
    const { identities } = this;
    if (this.isWithin !== null && !this.isWithin(state)) return;
    identities.take(state);
    if (found.meets(identities.low, identities.high))
      this.judge(found, state, this.frontier.put(found, parent, step, state));
  }

  private stepTo(state: State, action: number): SpaceStep<State> {
    this.identities.take(state);
    const { low, high } = this.identities;
    const isBeyond = this.isWithin !== null && !this.isWithin(state);
    return { state, low, high, isBeyond, broken: isBeyond ? null : this.broken(state), action };
  }

  private broken(state: State): string | null {
    const { always } = this;
    for (let i = 0; i < always.length; i++) {
      const { name, holds } = always[i]!;
      if (!truth("property", name, holds(state))) return name;
    }
    return null;
  }

  private checkSymmetry(state: State): void {
    if (!this.system.symmetry) return;
    const { symmetry: _, ...plain } = this.system;
    checkSymmetry(plain, this.system.symmetry, this.isWithin, identitiesOf(plain), state);
  }
}

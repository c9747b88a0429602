import type { Found } from "../../search/found.ts";
import { absent } from "../../table/pair-table.ts";
import type { SystemSpace } from "../system-space.ts";
import type { Transition, TransitionSystem } from "../transition-system.ts";
import { Batch } from "./batch.ts";
import { CopyFinder } from "./copy-finder.ts";
import type { Payoff } from "./payoff.ts";
import type { Fields } from "./records.ts";
import { TransitionTree } from "./transition-tree.ts";
import { Verdicts } from "./verdicts.ts";

/** The search relies on rows only after this number of leaves has predicted what `next` returns. */
const trialLeaves = 32;

/** Expands states that have rows. `take` or `convert` chooses the current state, which the other methods are about. */
export class RowSearch<State> {
  /** True after a leaf was wrong. Then `next` is not a function of a state's content, and learning ends for good. */
  isRefuted = false;
  readonly copies: CopyFinder;
  private readonly plain: SystemSpace<State>;
  private readonly payoff: Payoff;
  private readonly tree: TransitionTree;
  private readonly batch: Batch;
  private readonly verdicts: Verdicts<State>;
  /** For a leaf that the batch did not know: two words for the target of each move. */
  private identities = new Int32Array(64);
  private confirmed = 0;

  constructor(plain: SystemSpace<State>, keys: readonly string[], payoff: Payoff) {
    this.plain = plain;
    this.payoff = payoff;
    this.tree = new TransitionTree(plain.system as TransitionSystem<unknown>, keys, payoff);
    this.copies = new CopyFinder(this.tree.rows);
    this.batch = new Batch(this.tree);
    this.verdicts = new Verdicts(plain, this.tree.rows);
  }

  get bytes(): number {
    return this.tree.bytes + this.verdicts.bytes;
  }

  /** Chooses the state at a place. Returns false if it waits as an object. */
  take(found: Found, place: number): boolean {
    return this.batch.take(found, place);
  }

  /** Chooses a state that waited as an object. Returns false if it has no row. */
  convert(state: Fields): boolean {
    return this.tree.rows.convert(state, this.batch.row);
  }

  state(): State {
    return this.tree.rows.stateOf(this.batch.row) as State;
  }

  /** Adds the successors that a leaf gives. Returns false, and adds nothing, if `next` has to be called. */
  expand(found: Found, place: number): boolean {
    if (this.isRefuted) return false;
    const { batch } = this;
    if (batch.leaf !== absent) return this.follow(found, place, batch.leaf, batch.identities, batch.start);
    const leaf = this.tree.leafOf(batch.row, true);
    return leaf !== absent && this.follow(found, place, leaf, this.identified(found, leaf), 0);
  }

  /**
   * Adds the successors that `next` returned, as rows. Returns false, and adds nothing, if they have to stay objects. An
   * object may be more than its row shows, a constant for example, so its leaf has to predict what `next` returned.
   */
  expandWith(
    found: Found,
    place: number,
    transitions: readonly Transition<State>[],
    wasObject: boolean,
  ): boolean {
    if (this.isRefuted) return false;
    const { tree } = this;
    const { row } = this.batch;
    const leaf = wasObject ? tree.leafOf(row, true) : this.batch.leaf;
    if (leaf === absent) {
      if (wasObject) this.copies.want(row);
      return false;
    }
    this.isRefuted = !tree.leaves.predicts(leaf, row, transitions);
    if (this.isRefuted || ++this.confirmed <= trialLeaves) return false;
    return this.follow(found, place, leaf, this.identified(found, leaf), 0);
  }

  private follow(found: Found, place: number, leaf: number, identities: Int32Array, start: number): true {
    const { row } = this.batch;
    const { isWithin } = this.plain;
    const { leaves, rows } = this.tree;
    const count = leaves.moveCount(leaf);
    this.payoff.countHit();
    found.generated += leaves.transitionCount(leaf) - count;
    for (let move = 0, at = start; move < count; move++, at += 2) {
      if (isWithin !== null && !isWithin(rows.stateOf(leaves.successor(leaf, move, row)) as State)) continue;
      if (!found.meets(identities[at]!, identities[at + 1]!)) continue;
      const after = leaves.successor(leaf, move, row);
      this.verdicts.judge(found, after, found.keep(place, leaves.step(leaf, move), after, after.length));
    }
    return true;
  }

  private identified(found: Found, leaf: number): Int32Array {
    const { leaves } = this.tree;
    const count = leaves.moveCount(leaf);
    if (2 * count > this.identities.length) this.identities = new Int32Array(4 * count);
    leaves.identify(leaf, this.batch.row, this.identities, 0);
    found.visited.foresee(this.identities, count);
    return this.identities;
  }
}

import type { Found } from "../../search/found.ts";
import { absent } from "../../table/pair-table.ts";
import type { TransitionTree } from "./transition-tree.ts";

const mostStates = 32;

/**
 * The next states in the store, with their known leaves and the identities of their successors. Most of the time for a
 * known leaf goes into waiting for memory, and the waits of several states overlap. A batch only reads, so it changes
 * no result.
 */
export class Batch {
  /** The current state: its row, its leaf or `absent`, and the index of its first word in `identities`. */
  row: Int32Array;
  leaf = absent;
  start = 0;
  identities = new Int32Array(1024);
  private readonly tree: TransitionTree;
  private readonly rows: readonly Int32Array[];
  private readonly places = new Int32Array(mostStates);
  private readonly leaves = new Int32Array(mostStates);
  private readonly starts = new Int32Array(mostStates);
  private count = 0;
  private taken = 0;

  constructor(tree: TransitionTree) {
    this.tree = tree;
    this.rows = Array.from({ length: mostStates }, () => new Int32Array(tree.rows.keys.length));
    this.row = this.rows[0]!;
  }

  /** Makes the state at a place the current one. Returns false if it waits as an object; `row` is then free for it. */
  take(found: Found, place: number): boolean {
    if (this.taken === this.count || this.places[this.taken] !== place) this.fill(found, place);
    const index = this.taken;
    this.row = this.rows[index]!;
    if (this.count === 0) return false;
    this.leaf = this.leaves[index]!;
    this.start = this.starts[index]!;
    this.taken++;
    return true;
  }

  /** Reads rows up to the first object. A depth-first search takes its states in another order, so it reads only one. */
  private fill(found: Found, first: number): void {
    const { store } = found;
    const { rows, places } = this;
    const most = found.fresh === null ? mostStates : 1;
    let count = 0;
    for (let place = first; count < most && place < store.end; place = store.after(place)) {
      if (store.read(place, rows[count]!) === 0) break;
      places[count++] = place;
    }
    this.count = count;
    this.taken = 0;
    if (count > 0) this.identify(found);
  }

  private identify(found: Found): void {
    const { rows, leaves, starts, count, tree } = this;
    tree.findLeaves(rows, count, leaves);
    let end = 0;
    for (let i = 0; i < count; i++) {
      starts[i] = end;
      if (leaves[i] !== absent) end += 2 * tree.leaves.moveCount(leaves[i]!);
    }
    if (end > this.identities.length) this.identities = new Int32Array(2 * end);
    for (let i = 0; i < count; i++)
      if (leaves[i] !== absent) tree.leaves.identify(leaves[i]!, rows[i]!, this.identities, starts[i]!);
    found.visited.foresee(this.identities, end >> 1);
  }
}

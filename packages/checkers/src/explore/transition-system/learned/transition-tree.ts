import { grown } from "../../table/interner.ts";
import { absent, PairTable } from "../../table/pair-table.ts";
import { StructuralHash } from "../structural-hash.ts";
import type { Transition, TransitionSystem } from "../transition-system.ts";
import type { Payoff } from "./payoff.ts";
import { Prober } from "./probe.ts";
import { type Fields, kinds, Rows } from "./rows.ts";

/** A node is an integer. Its low five bits are the field that it tests, or one of these tags. */
const tagBits = 5;
const leafTag = 30;
const unlearnableTag = 31;

/** A transition begins with two sums and the set of hidden fields that pass through. Its row follows. */
const header = 3;

/**
 * The transitions that `next` has returned, in a decision tree over the fields that it reads. A leaf serves all states
 * that agree in the fields on its path. The other fields are hidden: each transition overwrites them or passes them
 * through. There is one tree for each combination of kinds of values, and it tests the pinned fields first.
 */
export class TransitionTree {
  readonly rows: Rows;
  private readonly prober: Prober;
  private readonly payoff: Payoff;
  private readonly width: number;
  private readonly roots = new PairTable();
  private readonly edges = new PairTable();
  /** Each leaf is the number of its transitions, followed by the transitions. */
  private leaves = new Int32Array(1024);
  private end = 0;
  private readonly hash = new StructuralHash();
  private readonly after: Int32Array;

  constructor(system: TransitionSystem<unknown>, keys: readonly string[], payoff: Payoff) {
    this.rows = new Rows(keys);
    this.prober = new Prober(system, keys);
    this.payoff = payoff;
    this.width = keys.length;
    this.after = new Int32Array(keys.length);
  }

  get bytes(): number {
    return this.rows.bytes + this.roots.bytes + this.edges.bytes + 4 * this.leaves.length;
  }

  /** The leaf of a row, or `absent`. Missing nodes are learned if `mayLearn` is true. */
  leafOf(row: Int32Array, mayLearn: boolean): number {
    const { width } = this;
    const { kind } = this.rows;
    let lists = 0;
    let records = 0;
    for (let field = 0; field < width; field++) {
      if (kind[row[field]!] === kinds.list) lists |= 1 << field;
      else if (kind[row[field]!] === kinds.record) records |= 1 << field;
    }
    const hideable = lists | records;
    let untested = (1 << width) - 1;
    let table = this.roots;
    let from = lists;
    let by = records;
    // If `next` reads every field, a leaf would serve one state, and no state is expanded twice.
    while ((untested & hideable) !== 0) {
      let node = table.get(from, by);
      if (node === absent) {
        if (!mayLearn) break;
        node = this.learn(row, untested, hideable);
        table.set(from, by, node);
      }
      const tag = node & unlearnableTag;
      if (tag === leafTag) return node >> tagBits;
      if (tag === unlearnableTag) break;
      untested &= ~(1 << tag);
      table = this.edges;
      from = node;
      by = row[tag]!;
    }
    return absent;
  }

  /** The number of transitions in a leaf. */
  count(leaf: number): number {
    return this.leaves[leaf]!;
  }

  /** Writes the identities of a row's successors into `words`, two for each. */
  identify(leaf: number, row: Int32Array, words: Int32Array): void {
    const { leaves, hash, width } = this;
    const { low, high } = this.rows;
    const count = leaves[leaf]!;
    let passing = 0;
    let lowSum = 0;
    let highSum = 0;
    for (let step = 0, at = leaf + 1; step < count; step++, at += header + width) {
      if (leaves[at + 2] !== passing) {
        passing = leaves[at + 2]!;
        lowSum = highSum = 0;
        for (let field = 0; field < width; field++) {
          if (((passing >> field) & 1) === 0) continue;
          lowSum = (lowSum + low[row[field]!]!) | 0;
          highSum = (highSum + high[row[field]!]!) | 0;
        }
      }
      hash.takeSums((lowSum + leaves[at]!) | 0, (highSum + leaves[at + 1]!) | 0);
      words[2 * step] = hash.low;
      words[2 * step + 1] = hash.high;
    }
  }

  /** The row of one successor. The next call overwrites it. */
  successor(leaf: number, step: number, row: Int32Array): Int32Array {
    const { leaves, width, after } = this;
    const at = leaf + 1 + step * (header + width) + header;
    for (let field = 0; field < width; field++) {
      const value = leaves[at + field]!;
      after[field] = value === absent ? row[field]! : value;
    }
    return after;
  }

  private learn(row: Int32Array, untested: number, hideable: number): number {
    const pinned = untested & ~hideable;
    if (pinned !== 0) return this.test(31 - Math.clz32(pinned));
    const leaf = this.end;
    const probe = this.prober.probe(this.rows.stateOf(row), untested, (given, transitions) =>
      this.addLeaf(row, untested, given, transitions),
    );
    this.payoff.record(probe.kind === "reads" ? "trip" : "leaf");
    if (probe.kind === "reads") return this.test(probe.field);
    return probe.kind === "passes" ? (leaf << tagBits) | leafTag : unlearnableTag;
  }

  /** A new node that tests a field. Each node gets one entry in a table, so their total size is a new number. */
  private test(field: number): number {
    return ((this.roots.size + this.edges.size) << tagBits) | field;
  }

  /** Returns false, and adds nothing, if a successor has no row. */
  private addLeaf(
    row: Int32Array,
    hidden: number,
    given: Fields,
    transitions: readonly Transition<unknown>[],
  ): boolean {
    const { rows, width, after } = this;
    const end = this.end + 1 + transitions.length * (header + width);
    while (end > this.leaves.length) this.leaves = grown(this.leaves);
    const { leaves } = this;
    let at = this.end;
    leaves[at++] = transitions.length;
    for (const { state } of transitions) {
      for (let field = 0; field < width; field++) after[field] = (hidden >> field) & 1 ? absent : row[field]!;
      if (!rows.write(state, after, given)) return false;
      leaves[at] = leaves[at + 1] = leaves[at + 2] = 0;
      for (let field = 0; field < width; field++) {
        const value = (leaves[at + header + field] = after[field]!);
        if (value === absent) leaves[at + 2]! |= 1 << field;
        else {
          leaves[at]! += rows.low[value]!;
          leaves[at + 1]! += rows.high[value]!;
        }
      }
      at += header + width;
    }
    this.end = end;
    return true;
  }
}

import { grown } from "../../table/interner.ts";
import { absent, PairTable } from "../../table/pair-table.ts";
import type { TransitionSystem } from "../transition-system.ts";
import { Leaves } from "./leaves.ts";
import type { Payoff } from "./payoff.ts";
import { Prober } from "./probe.ts";
import { kinds, Rows } from "./rows.ts";

/** A node is an integer. Its low five bits are the field that it tests, or one of these tags. */
const tagBits = 5;
const leafTag = 30;
const unlearnableTag = 31;

/** The parent of the roots. Other tests have numbers from 1 on. */
const origin = 0;

/**
 * If this many children of a node in a row test the same field, most later ones test it without a probe. That is safe,
 * because a needless test only makes a leaf serve fewer states.
 */
const shortestStreak = 4;

/** One child in this many is probed all the same, and may end the streak. */
const probeStride = 16;

/**
 * The transitions that `next` has returned, in a decision tree over the fields that it reads. A leaf serves all states
 * that agree in the fields on its path. The other fields are hidden: each transition overwrites them or passes them
 * through. There is one tree for each combination of kinds of values, and it tests the pinned fields first.
 */
export class TransitionTree {
  readonly rows: Rows;
  readonly leaves: Leaves;
  private readonly prober: Prober;
  private readonly payoff: Payoff;
  private readonly width: number;
  private readonly roots = new PairTable();
  private readonly edges = new PairTable();
  /** For each test: the tag of its newest child, and in the higher bits the number of children in a row with that tag. */
  private streaks = new Int32Array(64);
  private tests = 0;

  constructor(system: TransitionSystem<unknown>, keys: readonly string[], payoff: Payoff) {
    this.rows = new Rows(keys);
    this.leaves = new Leaves(this.rows);
    this.prober = new Prober(system, keys);
    this.payoff = payoff;
    this.width = keys.length;
  }

  get bytes(): number {
    return (
      this.rows.bytes + this.roots.bytes + this.edges.bytes + this.leaves.bytes + 4 * this.streaks.length
    );
  }

  /**
   * Writes the known leaves of the first `count` rows into `nodes`, and `absent` for the others. The rows descend the
   * tree side by side, so that their waits for memory overlap.
   */
  findLeaves(rows: readonly Int32Array[], count: number, nodes: Int32Array): void {
    const { edges } = this;
    for (let i = 0; i < count; i++)
      nodes[i] = this.roots.get(this.fieldsOf(rows[i]!, kinds.list), this.fieldsOf(rows[i]!, kinds.record));
    for (let isDescending = true; isDescending;) {
      isDescending = false;
      for (let i = 0; i < count; i++) {
        const tag = nodes[i]! & unlearnableTag; // `absent` has all bits
        if (tag >= leafTag) continue;
        nodes[i] = edges.get(nodes[i]!, rows[i]![tag]!);
        isDescending = true;
      }
    }
    for (let i = 0; i < count; i++)
      nodes[i] = (nodes[i]! & unlearnableTag) === leafTag ? nodes[i]! >> tagBits : absent;
  }

  /** The leaf of a row, or `absent`. Missing nodes are learned if `mayLearn` is true and the payoff allows it. */
  leafOf(row: Int32Array, mayLearn: boolean): number {
    const { width } = this;
    const lists = this.fieldsOf(row, kinds.list);
    const records = this.fieldsOf(row, kinds.record);
    const hideable = lists | records;
    let untested = (1 << width) - 1;
    let table = this.roots;
    let from = lists;
    let by = records;
    // If `next` reads every field, a leaf would serve one state, and no state is expanded twice.
    while ((untested & hideable) !== 0) {
      let node = table.get(from, by);
      if (node === absent) {
        if (!mayLearn || !this.payoff.allowsProbes(this.bytes)) break;
        node = this.learn(table === this.roots ? origin : from >> tagBits, row, untested, hideable);
        // A guess that leaves nothing hidden is not worth an entry: it is the same for the next row.
        if (node === absent) break;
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

  /** The set of fields whose values are of one kind. */
  private fieldsOf(row: Int32Array, wanted: number): number {
    const { kind } = this.rows;
    let fields = 0;
    for (let field = 0; field < this.width; field++) fields |= +(kind[row[field]!] === wanted) << field;
    return fields;
  }

  /** A new child of the test with the number `parent`. */
  private learn(parent: number, row: Int32Array, untested: number, hideable: number): number {
    const pinned = untested & ~hideable;
    if (pinned !== 0) return this.test(31 - Math.clz32(pinned));
    const streak = this.streaks[parent]! >> tagBits;
    const last = this.streaks[parent]! & unlearnableTag;
    const isGuessed =
      parent !== origin && last < leafTag && streak >= shortestStreak && streak % probeStride !== 0;
    const node = !isGuessed ? this.probe(row, untested) : untested === 1 << last ? absent : this.test(last);
    const tag = isGuessed ? last : node & unlearnableTag;
    this.streaks[parent] = ((tag === last ? streak + 1 : 1) << tagBits) | tag;
    return node;
  }

  private probe(row: Int32Array, hidden: number): number {
    let leaf = absent;
    const probe = this.prober.probe(this.rows.stateOf(row), hidden, (given, transitions) => {
      leaf = this.leaves.add(row, hidden, given, transitions);
      return leaf !== absent;
    });
    this.payoff.record(probe.kind === "reads" ? "trip" : "leaf");
    if (probe.kind === "reads") return this.test(probe.field);
    return probe.kind === "passes" ? (leaf << tagBits) | leafTag : unlearnableTag;
  }

  /** A new node that tests a field. */
  private test(field: number): number {
    if (++this.tests === this.streaks.length) this.streaks = grown(this.streaks);
    return (this.tests << tagBits) | field;
  }
}

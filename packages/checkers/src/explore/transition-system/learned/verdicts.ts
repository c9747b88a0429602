import { truth } from "@lightcone/simulation/parts";
import type { Found } from "../../search/found.ts";
import { grown } from "../../table/interner.ts";
import { absent } from "../../table/pair-table.ts";
import type { SystemSpace } from "../system-space.ts";
import type { Rows } from "./rows.ts";

/** A set of properties is one integer with a bit for each. */
const mostProperties = 30;

/** Watching a state costs about as much as this many states save that need no check. */
const watchCost = 4;

/** The credit at the start. A property that reads several fields uses it up quickly, because it never settles. */
const stake = 10_000;
const severalCost = 100;

/** Stands for more than one field. */
const several = -2;

/**
 * Checks the properties of states that are rows. If a property reads one field and has nothing to report, it has nothing
 * to report for any state with the same value there. A state needs no object at all if that is known of every property.
 */
export class Verdicts<State> {
  private readonly plain: SystemSpace<State>;
  private readonly rows: Rows;
  /** For each value: the properties that it satisfies alone, or for `sometimes`, fails alone. */
  private settled = new Int32Array(64);
  /** The properties that may still report something: `always`, then the unreached of `sometimes`. */
  private open: number;
  private credit: number;
  /** The field that the running property has read, `absent` or `several`. */
  private read = absent;

  constructor(plain: SystemSpace<State>, rows: Rows) {
    const count = plain.always.length + plain.sometimes.length;
    this.plain = plain;
    this.rows = rows;
    this.open = (1 << count) - 1;
    this.credit = count > mostProperties ? 0 : stake;
  }

  get bytes(): number {
    return 4 * this.settled.length;
  }

  /** Has the same effect as `SystemSpace.judge` on the state of the row. */
  judge(found: Found, row: Int32Array, place: number): void {
    if (this.credit <= 0) return this.plain.judge(found, this.rows.stateOf(row) as State, place);
    const { settled } = this;
    let { open } = this;
    for (let field = 0; field < row.length; field++)
      if (row[field]! < settled.length) open &= ~settled[row[field]!]!;
    this.credit += open === 0 ? 1 : -watchCost;
    if (open !== 0) this.watch(found, row, place, open);
  }

  private watch(found: Found, row: Int32Array, place: number, open: number): void {
    const { always, sometimes } = this.plain;
    const state = this.watched(row);
    const isQuiet = (index: number, { name, holds }: (typeof always)[number], usual: boolean): boolean => {
      if (((open >> index) & 1) === 0) return true;
      this.read = absent;
      if (truth("property", name, holds(state)) !== usual) return false;
      if (this.read >= 0) this.settle(row[this.read]!, index);
      else this.credit -= severalCost;
      return true;
    };
    const broken = always.find((property, i) => !isQuiet(i, property, true));
    if (broken) found.breaks(broken.name, place);
    sometimes.forEach((property, i) => {
      if (found.unreached.has(property.name) && isQuiet(always.length + i, property, false)) return;
      found.unreached.delete(property.name);
      this.open &= ~(1 << (always.length + i));
    });
  }

  private settle(value: number, index: number): void {
    while (value >= this.settled.length) this.settled = grown(this.settled);
    this.settled[value]! |= 1 << index;
  }

  /** The state of a row, with getters that note what is read. It is new each time, because code may cache by reference. */
  private watched(row: Int32Array): State {
    const fields = this.rows.stateOf(row);
    const state = {};
    this.rows.keys.forEach((key, field) => {
      const get = () => {
        this.read = this.read === absent || this.read === field ? field : several;
        return fields[key];
      };
      Object.defineProperty(state, key, { get, enumerable: true });
    });
    return state as State;
  }
}

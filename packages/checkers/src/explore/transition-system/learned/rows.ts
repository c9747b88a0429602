import { grown } from "../../table/interner.ts";
import { absent, PairTable } from "../../table/pair-table.ts";
import { StructuralHash } from "../structural-hash.ts";
import { isObject, isSameData } from "./same-data.ts";

/** A state that is a record. */
export type Fields = Readonly<Record<string, unknown>>;

/** A set of fields is one integer with a bit for each. */
export const mostFields = 30;

/** Equal values with different orders of keys are searched one by one, so their number is limited. */
const mostVariants = 16;

/**
 * Whether a tripwire may replace a value. It cannot replace a primitive. Nor can it replace an object that might be a
 * constant of the system, because no tripwire notices `===` or a look-up in a `Map`. Such values are pinned. An object
 * is released when an equal copy appears in the same field: equal data is the same state, so the system cannot depend
 * on which of the two it gets.
 */
export const kinds = { pinned: 0, list: 1, record: 2 } as const;

/**
 * Converts states with the same keys in the same order to rows of integers, one for the value of each field, and back.
 * A state has no row if an object of one field also occurs in another, here or in an earlier row: a rebuilt state would
 * lose that link or gain it, and `list.indexOf(state.current)` would notice.
 */
export class Rows {
  readonly keys: readonly string[];
  /** For each value: the words that it adds to the sums of a state's identity, and its kind. */
  low = new Int32Array(64);
  high = new Int32Array(64);
  kind = new Int32Array(64);
  private readonly values: unknown[] = [];
  private readonly numbers = new PairTable();
  /** The field of each object within `values`. */
  private readonly owners = new Map<object, number>();
  private readonly hash = new StructuralHash();
  private readonly template: Fields;
  private valueBytes = 0;

  constructor(keys: readonly string[]) {
    this.keys = keys;
    this.template = Object.fromEntries(keys.map((key) => [key, null]));
  }

  get bytes(): number {
    return this.valueBytes + this.numbers.bytes + 20 * this.low.length;
  }

  stateOf(row: Int32Array): Record<string, unknown> {
    const { keys, values } = this;
    const state = { ...this.template };
    for (let field = 0; field < keys.length; field++) state[keys[field]!] = values[row[field]!];
    return state;
  }

  /**
   * Writes the numbers of a state's fields into `row`, but leaves those whose value is the same as in `before`. Returns
   * false if the state has no row.
   */
  write(state: unknown, row: Int32Array, before: Fields | null): boolean {
    if (!this.hasShape(state)) return false;
    const { keys } = this;
    const objects: object[] = [];
    for (let field = 0; field < keys.length; field++) {
      const value = state[keys[field]!];
      if (before !== null && Object.is(value, before[keys[field]!])) continue;
      if (!this.hash.takeField(keys[field]!, value)) return false;
      const first = objects.length;
      if (isObject(value) && !this.collect(value, field, objects)) return false;
      if (first > 0 && overlap(objects, first)) return false;
      const count = this.values.length;
      const number = this.number(value);
      if (number === absent) return false;
      if (number === count) for (let i = first; i < objects.length; i++) this.owners.set(objects[i]!, field);
      row[field] = number;
    }
    return true;
  }

  /** Whether a state has the same data as a row. */
  matches(state: unknown, row: Int32Array): boolean {
    const { keys, values } = this;
    if (!isObject(state)) return false;
    let field = 0;
    for (const key in state)
      if (key !== keys[field] || !isSameData(state[key], values[row[field++]!])) return false;
    return field === keys.length;
  }

  /** Whether the state could be rebuilt from the values of its fields. */
  private hasShape(state: unknown): state is Fields {
    if (!isObject(state) || Object.getPrototypeOf(state) !== Object.prototype) return false;
    let count = 0;
    for (const key in state) if (key !== this.keys[count++]) return false;
    return (
      count === this.keys.length &&
      Object.isExtensible(state) &&
      Object.getOwnPropertyNames(state).length === count &&
      Object.getOwnPropertySymbols(state).length === 0
    );
  }

  /** Adds the objects within a value that have no owner yet. Returns false if one belongs to another field. */
  private collect(value: object, field: number, objects: object[]): boolean {
    const owner = this.owners.get(value);
    if (owner !== undefined) return owner === field;
    objects.push(value);
    const parts: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
    for (let i = 0; i < parts.length; i++) {
      const part = parts[i];
      if (isObject(part) && !this.collect(part, field, objects)) return false;
    }
    return true;
  }

  /** The number of the value that was hashed last. The hash includes the key, so no two fields share a number. */
  private number(value: unknown): number {
    const { low, high } = this.hash;
    for (let variant = 0; variant < mostVariants; variant++) {
      const number = this.numbers.get(low, high ^ variant);
      if (number === absent) return this.add(value, variant);
      const known = this.values[number];
      if (!isSameData(value, known)) continue;
      if (value !== known) this.kind[number] = Array.isArray(value) ? kinds.list : kinds.record;
      return number;
    }
    return absent;
  }

  private add(value: unknown, variant: number): number {
    const { low, high } = this.hash;
    this.valueBytes += this.bytesOf(value);
    const number = this.values.push(value) - 1;
    if (number === this.low.length) {
      this.low = grown(this.low);
      this.high = grown(this.high);
      this.kind = grown(this.kind);
    }
    this.low[number] = low;
    this.high[number] = high;
    this.numbers.set(low, high ^ variant, number);
    return number;
  }

  /** An estimate of the memory that a new value takes, with its entries in `owners`. */
  private bytesOf(value: unknown): number {
    if (typeof value === "string") return 16 + value.length;
    if (!isObject(value) || this.owners.has(value)) return 0;
    return Object.values(value).reduce((sum: number, part) => sum + 8 + this.bytesOf(part), 80);
  }
}

/** Whether an object from place `first` on also occurs before that place. */
function overlap(objects: readonly object[], first: number): boolean {
  const earlier = new Set(objects.slice(0, first));
  return objects.some((object, i) => i >= first && earlier.has(object));
}

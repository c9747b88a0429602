import { grown } from "../../table/interner.ts";
import { absent, PairTable } from "../../table/pair-table.ts";
import { StructuralHash } from "../structural-hash.ts";
import { type Fields, isRecord } from "./records.ts";
import { Edits } from "./edits.ts";
import { isObject, isSameData } from "./same-data.ts";

/** A set of fields is one integer with a bit for each. */
export const mostFields = 30;

/** Equal values with different orders of keys are searched one by one, so their number is limited. */
const mostVariants = 16;

/** The same holds for the new objects of one state. */
const mostObjects = 256;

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
  /** Keeps the hidden class of rebuilt states alive. Without it, V8 would store a state with many keys as a hash table. */
  readonly example: Fields;
  private readonly edits = new Edits();
  /** For each field: a value that no state has. */
  private readonly strangers: readonly object[];
  /** The objects without an owner in the state that is being written. */
  private readonly objects: object[] = [];
  private objectCount = 0;
  private valueBytes = 0;

  constructor(keys: readonly string[]) {
    this.keys = keys;
    this.strangers = keys.map(() => ({}));
    this.example = Object.fromEntries(keys.map((key) => [key, null]));
  }

  get bytes(): number {
    return this.valueBytes + this.numbers.bytes + this.edits.bytes + 20 * this.low.length;
  }

  stateOf(row: Int32Array): Record<string, unknown> {
    const { keys, values } = this;
    const state: Record<string, unknown> = {};
    for (let field = 0; field < keys.length; field++) state[keys[field]!] = values[row[field]!];
    return state;
  }

  /**
   * Changes `row` to the numbers of a state's fields. Before, it holds the row of a state with the values `before`, or
   * `absent` where that state has no number. Returns false if the state has no row. Only `isCopyable` tells whether the
   * row may also replace the state.
   */
  write(state: unknown, row: Int32Array, before: readonly unknown[]): boolean {
    if (!isRecord(state)) return false;
    const { keys } = this;
    let field = 0;
    this.objectCount = 0;
    for (const key in state) {
      if (key !== keys[field]) return false;
      const value = state[key];
      if (
        !Object.is(value, before[field]) &&
        (row[field] = this.changed(field, row[field]!, value)) === absent
      )
        return false;
      field++;
    }
    return field === keys.length;
  }

  /** Writes the numbers of all fields into `row`. Returns false if the state has no row. */
  convert(state: unknown, row: Int32Array): boolean {
    return this.write(state, row.fill(absent), this.strangers);
  }

  isPinnedObject(number: number): boolean {
    return this.kind[number] === kinds.pinned && isObject(this.values[number]);
  }

  /** Numbers the value of one field, without a row for its state. This releases an equal object. */
  meet(field: number, value: unknown): void {
    this.objectCount = 0;
    this.intern(field, value);
  }

  /** Whether a state has the same data as a row. */
  matches(state: unknown, row: Int32Array): boolean {
    const { keys, values } = this;
    if (!isObject(state)) return false;
    let field = 0;
    try {
      for (const key in state)
        if (key !== keys[field] || !isSameData(state[key], values[row[field++]!])) return false;
    } catch {
      return false; // nested too deeply
    }
    return field === keys.length;
  }

  /** The number of a field's new value, or `absent`. The field had the value with the number `old`. */
  private changed(field: number, old: number, value: unknown): number {
    const before = old === absent ? null : this.values[old];
    const edit = Array.isArray(value) && Array.isArray(before) ? this.edits.between(before, value) : absent;
    const known = edit === absent ? absent : this.edits.get(old, edit);
    if (known !== absent) {
      if (!this.claim(value as object, field, this.objectCount)) return absent;
      if (this.kind[known] === kinds.pinned && value !== this.values[known]) this.kind[known] = kinds.list;
      return known;
    }
    const number = this.intern(field, value);
    if (edit !== absent && number !== absent) this.edits.set(old, edit, number);
    return number;
  }

  private intern(field: number, value: unknown): number {
    const first = this.objectCount;
    const count = this.values.length;
    try {
      if (!this.hash.takeField(this.keys[field]!, value)) return absent;
      if (isObject(value) && !this.collect(value, field, first)) return absent;
      const number = this.number(value);
      if (number === count)
        for (let i = first; i < this.objectCount; i++) this.owners.set(this.objects[i]!, field);
      return number;
    } catch {
      return absent; // a tripwire, which the probe notices, or endless nesting, which the ordinary search reports
    }
  }

  /** Claims all objects within a value. */
  private collect(value: object, field: number, first: number): boolean {
    const count = this.objectCount;
    if (!this.claim(value, field, first)) return false;
    if (this.objectCount === count) return true; // it has an owner, and so have its parts
    const parts: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
    for (let i = 0; i < parts.length; i++) {
      const part = parts[i];
      if (isObject(part) && !this.collect(part, field, first)) return false;
    }
    return true;
  }

  /** Adds an object to `objects` if it has no owner. Returns false if it belongs to another field, or precedes `first`. */
  private claim(object: object, field: number, first: number): boolean {
    const owner = this.owners.get(object);
    if (owner !== undefined) return owner === field;
    if (first > mostObjects) return false;
    for (let i = 0; i < first; i++) if (this.objects[i] === object) return false;
    this.objects[this.objectCount++] = object;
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

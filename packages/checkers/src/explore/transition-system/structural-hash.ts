import { grown } from "../table/interner.ts";
import type { SeenForms } from "./forms/seen-forms.ts";

/** The number of strings whose hash is remembered at a time: enough for the strings that states repeat. */
const mostTexts = 2 ** 14;

/**
 * A 64-bit hash of plain data that ignores the order of keys in a record. Every value has two words: those of a list
 * combine the words of its elements in order, and those of a record add up the words of its fields. No text is built.
 * The two 32-bit lanes mix words in different ways (multiplication and rotation, as in Appleby's MurmurHash3).
 */
export class StructuralHash {
  low = 0;
  high = 0;
  private readonly places = new Map<string, number>();
  private readonly textWords = new Int32Array(2 * mostTexts);
  private readonly fields: Field[] = [];
  private list: KnownList | null = null;
  /** Two words for each element of the remembered lists. */
  private elementWords = new Int32Array(256);
  private elements = 0;
  /** Looking for named properties is slow, and the value of `compareWith` has passed that check before. */
  private checksLists = true;
  private readonly forms: SeenForms | null;

  /** `forms` is told about the details that the hash ignores. */
  constructor(forms: SeenForms | null = null) {
    this.forms = forms;
  }

  /** Leaves the hash of the value in `low` and `high`. Returns false if the value is not plain data. */
  take(value: unknown): boolean {
    const isPlain = isRecord(value)
      ? this.readRecord(value, this.fields)
      : Array.isArray(value)
        ? this.readList(value, this.list)
        : this.read(value);
    this.finish(this.low, this.high);
    return isPlain;
  }

  /**
   * Remembers the fields of this value, and the elements of lists in its fields. Identical objects in later values are
   * then not read again, because most states share most of their parts with the state before them.
   */
  compareWith(value: unknown): void {
    this.checksLists = false;
    this.remember(value);
    this.checksLists = true;
  }

  private remember(value: unknown): void {
    this.fields.length = 0;
    this.list = null;
    this.elements = 0;
    if (Array.isArray(value)) this.list = this.learnList(value);
    if (!isRecord(value)) return;
    for (const key in value) {
      const part = value[key];
      const list = Array.isArray(part) ? this.learnList(part) : null;
      this.read(key);
      const { low: keyLow, high: keyHigh } = this;
      if (!this.readField(keyLow, keyHigh, part, list)) return;
      this.fields.push({ key, keyLow, keyHigh, value: part, list, low: this.low, high: this.high });
    }
  }

  /** Leaves the two words of a value in `low` and `high`. Returns false if the value is not plain data. */
  private read(value: unknown): boolean {
    switch (typeof value) {
      case "number":
        return this.readNumber(value);
      case "string": {
        const place = this.places.get(value) ?? this.learnText(value);
        return this.leave(this.textWords[place]!, this.textWords[place + 1]!);
      }
      case "boolean":
        return value ? this.leave(0x1f83d9ab, 0x428a2f98) : this.leave(0x5be0cd19, 0x71374491);
      case "object":
        if (value === null) return this.leave(0x510e527f, 0x3956c25b);
        if (Array.isArray(value)) return this.readList(value, null);
        return isRecord(value) && this.readRecord(value, none);
      default:
        return false;
    }
  }

  private leave(low: number, high: number): true {
    this.low = low;
    this.high = high;
    return true;
  }

  private finish(low: number, high: number): void {
    this.low = finished(low ^ (high >>> 7));
    this.high = finished(high ^ this.low);
  }

  private readNumber(value: number): boolean {
    if (Object.is(value, -0) && this.forms) this.forms.mayDiffer = true;
    const integer = value | 0;
    if (integer === value) return this.leave(integer, integer ^ 0x59f111f1);
    if (!Number.isFinite(value)) return false;
    double[0] = value;
    const [first, second] = [doubleBits[0]!, doubleBits[1]!];
    return this.leave(
      mixedLow(mixedLow(0x12835b01, first), second),
      mixedHigh(mixedHigh(0x243185be, second), first),
    );
  }

  /** Hashes a string and remembers its two words, because states repeat the same strings. */
  private learnText(text: string): number {
    if (this.places.size >= mostTexts) this.places.clear();
    const place = 2 * this.places.size;
    let low = 0x3c6ef372 ^ text.length;
    let high = 0x550c7dc3 ^ text.length;
    for (let i = 0; i < text.length; i++) {
      const unit = text.charCodeAt(i);
      low = Math.imul(low ^ unit, 0x01000193);
      high = Math.imul(high + unit, 0x5bd1e995) ^ (high >>> 15);
    }
    this.places.set(text, place);
    this.textWords[place] = low;
    this.textWords[place + 1] = high;
    return place;
  }

  /**
   * Remembers the words of a list's elements. Null if the elements are not lists or records, which are as fast to read
   * again.
   */
  private learnList(list: readonly unknown[]): KnownList | null {
    if (typeof list[0] !== "object") return null;
    const first = this.elements;
    for (const element of list) {
      if (!this.read(element)) return null;
      if (2 * this.elements === this.elementWords.length) this.elementWords = grown(this.elementWords);
      this.elementWords[2 * this.elements] = this.low;
      this.elementWords[2 * this.elements++ + 1] = this.high;
    }
    return { list, first };
  }

  private readList(list: readonly unknown[], known: KnownList | null): boolean {
    if (this.checksLists && Object.values(list).length !== list.length) return false;
    if (known !== null) return this.readSimilar(list, known);
    let low = 0x2545f491 ^ list.length;
    let high = 0x6c078965;
    for (let i = 0; i < list.length; i++) {
      const element = list[i];
      if (typeof element === "string") {
        const place = this.places.get(element) ?? this.learnText(element);
        low = mixedLow(low, this.textWords[place]!);
        high = mixedHigh(high, this.textWords[place + 1]!);
      } else {
        if (!this.read(element)) return false;
        low = mixedLow(low, this.low);
        high = mixedHigh(high, this.high);
      }
    }
    return this.leave(low, high);
  }

  /** Reads a list in which most elements are probably identical to those of a remembered list. */
  private readSimilar(list: readonly unknown[], { list: before, first }: KnownList): boolean {
    let place = 0; // in the remembered list, of the element that probably comes next
    let low = 0x2545f491 ^ list.length;
    let high = 0x6c078965;
    for (let i = 0; i < list.length; i++) {
      const element = list[i];
      if (place + 1 < before.length && element !== before[place] && element === before[place + 1]) place++;
      if (place < before.length && element === before[place] && element !== 0) {
        const words = 2 * (first + place++);
        low = mixedLow(low, this.elementWords[words]!);
        high = mixedHigh(high, this.elementWords[words + 1]!);
      } else {
        if (!this.read(element)) return false;
        low = mixedLow(low, this.low);
        high = mixedHigh(high, this.high);
        if (list.length <= before.length) place++; // this element replaces one; in a longer list it was inserted
      }
    }
    return this.leave(low, high);
  }

  private readRecord(record: Readonly<Record<string, unknown>>, known: readonly Field[]): boolean {
    let lows = 0;
    let highs = 0;
    let count = 0;
    let keyLows = 0;
    let keyHighs = 0;
    let order = 0;
    for (const key in record) {
      const value = record[key];
      const field = known[count]?.key === key ? known[count]! : null;
      count++;
      if (field === null) this.read(key);
      const keyLow = field === null ? this.low : field.keyLow;
      const keyHigh = field === null ? this.high : field.keyHigh;
      if (field !== null && field.value === value && value !== 0) this.leave(field.low, field.high);
      else if (!this.readField(keyLow, keyHigh, value, field?.list ?? null)) return false;
      lows = (lows + this.low) | 0;
      highs = (highs + this.high) | 0;
      keyLows = (keyLows + finished(keyLow)) | 0;
      keyHighs = (keyHighs + keyHigh) | 0;
      order = mixedLow(order, keyLow);
    }
    if (count > 1) this.forms?.noteKeys(keyLows, keyHighs, order);
    return this.leave(mixedLow(0x3070dd17, lows), mixedHigh(0x76f988da, highs));
  }

  /** Leaves what a field adds to the sums, given the words of its key. */
  private readField(keyLow: number, keyHigh: number, value: unknown, known: KnownList | null): boolean {
    if (!(Array.isArray(value) ? this.readList(value, known) : this.read(value))) return false;
    this.low = finished(mixedLow(keyLow, this.low));
    this.high = finished(mixedHigh(keyHigh, this.high) ^ this.low);
    return true;
  }
}

/** A remembered list and the index of the words of its first element. */
type KnownList = { readonly list: readonly unknown[]; readonly first: number };

/** A field of the remembered record, and what it adds to the sums. */
type Field = {
  readonly key: string;
  readonly keyLow: number;
  readonly keyHigh: number;
  readonly value: unknown;
  readonly list: KnownList | null;
  readonly low: number;
  readonly high: number;
};
const none: readonly never[] = [];

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

const double = new Float64Array(1);
const doubleBits = new Int32Array(double.buffer);

/** Mixes one more word into the first lane. */
function mixedLow(lane: number, word: number): number {
  const mixed = Math.imul(lane ^ Math.imul(word, 0xcc9e2d51), 0x1b873593);
  return (mixed << 13) | (mixed >>> 19);
}

/** Mixes one more word into the second lane. */
function mixedHigh(lane: number, word: number): number {
  const mixed = Math.imul(lane ^ Math.imul(word, 0x85ebca6b), 0xc2b2ae35);
  return (((mixed << 17) | (mixed >>> 15)) + 0x52dce729) | 0;
}

function finished(word: number): number {
  word = Math.imul(word ^ (word >>> 16), 0x85ebca6b);
  word = Math.imul(word ^ (word >>> 13), 0xc2b2ae35);
  return word ^ (word >>> 16);
}

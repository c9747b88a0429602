import { absent, PairTable } from "../../table/pair-table.ts";

/** The place of an edit and its kind share one integer with the number of its element. */
const placeBits = 8;
const kindBits = 2;
const mostElements = 2 ** 14;

/** The kinds 0 to 2 are a removal, a replacement and an insertion. */
const unchanged = 3;

/**
 * Remembers the numbers of lists that differ from a numbered list by one edit: a primitive was inserted, or replaced an
 * element, or an element was removed. Most lists that `next` builds are such, and comparing the references of their
 * elements is much faster than hashing them.
 */
export class Edits {
  private readonly results = new PairTable();
  private readonly elements = new Map<unknown, number>();

  get bytes(): number {
    return this.results.bytes + 50 * this.elements.size;
  }

  /** An integer for the edit that turns `before` into `after`, or `absent` if there is no such edit. */
  between(before: readonly unknown[], after: readonly unknown[]): number {
    const growth = after.length - before.length;
    if (growth < -1 || growth > 1 || after.length >= 1 << placeBits) return absent;
    const shorter = growth < 0 ? after.length : before.length;
    let place = 0;
    while (place < shorter && Object.is(before[place], after[place])) place++;
    if (growth === 0 && place === shorter) return unchanged;
    for (let i = growth < 0 ? place : place + 1; i < after.length; i++)
      if (!Object.is(before[i - growth], after[i])) return absent;
    const element = growth < 0 ? 0 : this.numberOf(after[place]);
    return element === absent ? absent : (((element << placeBits) | place) << kindBits) | (growth + 1);
  }

  /** The number of the list that an edit makes of the list with the number `before`, or `absent`. */
  get(before: number, edit: number): number {
    return edit === unchanged ? before : this.results.get(before, edit);
  }

  set(before: number, edit: number, after: number): void {
    this.results.set(before, edit, after);
  }

  private numberOf(element: unknown): number {
    const { elements } = this;
    if ((typeof element === "object" && element !== null) || Object.is(element, -0)) return absent; // a Map takes -0 for 0
    const known = elements.get(element);
    if (known !== undefined) return known;
    if (elements.size === mostElements) return absent;
    elements.set(element, elements.size);
    return elements.size - 1;
  }
}

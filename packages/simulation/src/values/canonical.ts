import { Mistake } from "./mistake.ts";
import { mix } from "../chance/random.ts";

/**
 * Canonical plain data: records, arrays, strings, finite numbers, booleans and null. Equal values then look equal, and
 * can be drawn, hashed, stored and sent. For any other value, the functions here name the path to it: "state.votes is a
 * Set".
 */

/** Values that were checked and frozen here. `Object.isFrozen` is not enough, because other code may have frozen a Set. */
const checked = new WeakSet<object>();

/** Checking a value with fewer parts again costs less than the garbage collector pays for an entry in `checked`. */
const worthRemembering = 24;

/** The deepest nesting that is allowed. No readable state is deeper; a value that contains itself is. */
const deepest = 200;

/** The name of a value, or the parts of a phrase such as "the state that init returned". */
type Subject = string | { readonly noun: string; readonly origin: string };

/**
 * Checks a value and freezes it, so that no handler can change it later. Parts that were checked before are skipped.
 * Throws a `Mistake` that begins with `what()` and the path to the part that is not plain data.
 *
 * `earlier` must be a checked value, such as the previous state. Parts that it has in the same place are skipped too.
 */
export function freezeValue(value: unknown, what: () => Subject, earlier: unknown = null): void {
  if (freezePlain(value, earlier)) return;
  const subject = what();
  const rest = explain(value, "");
  if (typeof subject === "string") throw new Mistake(subject + rest);
  const { noun, origin } = subject;
  const hasPath = /^[.[]/.test(rest);
  throw new Mistake(hasPath ? `In the ${noun} ${origin}, ${noun}${rest}` : `The ${noun} ${origin}${rest}`);
}

/**
 * The hot path, which builds no text. Returns the number of parts that another check of the value would visit, or 0 at
 * the first part that is not plain data.
 */
function freezePlain(value: unknown, earlier: unknown = null, depth = 0): number {
  if (typeof value !== "object" || value === null) return isPlainScalar(value) ? 1 : 0;
  if (value === earlier || checked.has(value)) return 1;
  if (depth > deepest) return 0;
  let parts = 1;
  if (Array.isArray(value)) {
    if (Object.values(value).length !== value.length) return 0;
    const before: readonly unknown[] = Array.isArray(earlier) ? earlier : [];
    let shared = 0;
    while (shared < before.length && value[shared] === before[shared]) shared++;
    parts += shared;
    for (let i = shared; i < value.length; i++) {
      const inner = freezePart(value[i], earlier, i, depth);
      if (inner === 0) return 0;
      parts += inner;
    }
  } else {
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype !== Object.prototype && prototype !== null) return 0;
    for (const key in value) {
      const inner = freezePart((value as Record<string, unknown>)[key], earlier, key, depth);
      if (inner === 0) return 0;
      parts += inner;
    }
  }
  Object.freeze(value);
  if (parts < worthRemembering) return parts;
  checked.add(value);
  return 1;
}

/** Like `freezePlain`, for the part at this key. Only a part that is an object is looked up in `earlier`. */
function freezePart(part: unknown, earlier: unknown, key: string | number, depth: number): number {
  if (typeof part !== "object" || part === null) return isPlainScalar(part) ? 1 : 0;
  const before = typeof earlier === "object" ? (earlier as Record<string, unknown> | null)?.[key] : null;
  return freezePlain(part, before, depth + 1);
}

const isPlainScalar = (value: unknown): boolean =>
  typeof value === "number"
    ? Number.isFinite(value)
    : typeof value === "string" || typeof value === "boolean" || value === null;

/** The error message for the first part that is not plain data. */
function explain(value: unknown, path: string, depth = 0): string {
  if (depth > deepest)
    return `${path.slice(0, 60)}... is nested more than ${deepest} levels deep, or contains itself: use plain data without cycles for states and messages.`;
  if (typeof value !== "object" || value === null) {
    return notPlain(
      path,
      value === undefined || typeof value === "number" ? String(value) : `a ${typeof value}`,
    );
  }
  const flaw = Array.isArray(value) && flawOfArray(value);
  if (flaw) return notPlain(path, flaw);
  for (const [key, part] of Object.entries(value)) {
    if (!freezePlain(part))
      return explain(part, Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`, depth + 1);
  }
  return notPlain(path, nameOf(value));
}

/** Describes an array that has a hole or a named property, neither of which JSON keeps. Null for other arrays. */
export function flawOfArray(array: readonly unknown[]): string | null {
  const hole = array.findIndex((_, index) => !(index in array));
  if (hole >= 0) return `a sparse array, with a hole at index ${hole}`;
  const name = Object.keys(array)[array.length];
  return name === undefined ? null : `an array with the named property "${name}"`;
}

const notPlain = (path: string, what: string): string =>
  `${path} is ${what}: states and messages must be plain data (records, arrays, strings, finite numbers, booleans, null), so that a run can be compared and replayed.${replacements.get(what) ?? ""}`;

const replacements = new Map([
  ["a Set", " Use an array, with includes."],
  ["a Map", " Use a record, such as { A: 1 }."],
]);

const nameOf = (value: object): string => {
  const name: unknown = value.constructor?.name;
  return typeof name === "string" && name !== "" ? `a ${name}` : "an object with a prototype";
};

/** The same text for equal plain data: JSON with sorted keys. An unknown value (`undefined`) becomes "?". */
export function canonicalText(value: unknown): string {
  if (typeof value === "string") return quoted(value);
  if (typeof value !== "object" || value === null) return value === undefined ? "?" : String(value);
  let text = "";
  if (Array.isArray(value)) {
    for (const part of value) text += text === "" ? canonicalText(part) : `,${canonicalText(part)}`;
    return `[${text}]`;
  }
  const record = value as Record<string, unknown>;
  for (const { key, label } of fieldsOf(Object.keys(record))) text += label + canonicalText(record[key]);
  return text === "" ? "{}" : `${text}}`;
}

/** A key, and the text between the previous value and its own. */
type Field = { readonly key: string; readonly label: string };
type Layout = { readonly keys: readonly string[]; readonly fields: readonly Field[] };

/** A cache of the latest layouts by their last key. Most records have one of a few layouts, and sorting is slow. */
const layouts = new Map<string | undefined, Layout[]>();
const mostLastKeys = 2 ** 9;
const mostPerLastKey = 8;
const mostKeys = 64;

/** The fields of a record with these keys, in order. */
function fieldsOf(keys: readonly string[]): readonly Field[] {
  const last = keys.at(-1);
  const similar = layouts.get(last) ?? [];
  for (const layout of similar) if (areSame(layout.keys, keys)) return layout.fields;
  const fields = keys.toSorted().map((key, i) => ({ key, label: `${i === 0 ? "{" : ","}${quoted(key)}:` }));
  if (keys.some((key) => key.length > longestKnown) || keys.length > mostKeys) return fields;
  if (layouts.size === mostLastKeys) layouts.clear();
  if (similar.unshift({ keys, fields }) > mostPerLastKey) similar.pop();
  layouts.set(last, similar);
  return fields;
}

function areSame(some: readonly string[], others: readonly string[]): boolean {
  if (some.length !== others.length) return false;
  for (let i = 0; i < some.length; i++) if (some[i] !== others[i]) return false;
  return true;
}

/** A cache of quoted keys and short strings, because the same ones occur again and again. */
const known = new Map<string, string>();
const mostKnown = 2 ** 12;
const longestKnown = 32;

function quoted(text: string): string {
  const before = known.get(text);
  if (before !== undefined) return before;
  const result = JSON.stringify(text);
  if (text.length > longestKnown) return result;
  if (known.size === mostKnown) known.clear();
  known.set(text, result);
  return result;
}

/** A 64-bit hash of a sequence of values. */
export class Digest {
  private high = 0x243f6a88; // the fractional bits of pi
  private low = 0x85a308d3;

  /** Adds an integer of up to 53 bits. */
  add(value: number): void {
    this.word(value >>> 0);
    this.word(Math.floor(value / 2 ** 32) >>> 0);
  }

  addText(text: string): void {
    this.word(text.length);
    // The same steps as in word(), with both words in local variables: hashing a run passes every letter through here.
    let { high, low } = this;
    for (let i = 0; i < text.length; i++) {
      const word = text.charCodeAt(i);
      high = mix(high ^ word);
      low = mix(Math.imul(low, 0x9e3779b1) + word + high);
    }
    this.high = high;
    this.low = low;
  }

  /** 16 hexadecimal digits. */
  toString(): string {
    return [this.high, this.low].map((word) => (word >>> 0).toString(16).padStart(8, "0")).join("");
  }

  private word(word: number): void {
    this.high = mix(this.high ^ word);
    this.low = mix(Math.imul(this.low, 0x9e3779b1) + word + this.high);
  }
}

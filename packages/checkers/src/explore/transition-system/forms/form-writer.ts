/** Whether a value is an array or a plain record. */
export function isContainer(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(value)) return true;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

/** The arrays and records in a value, including itself. */
export function containersIn(value: unknown, found = new Set<object>()): Set<object> {
  if (!isContainer(value) || found.has(value)) return found;
  found.add(value);
  for (const part of Object.values(value)) containersIn(part, found);
  return found;
}

/** A deep copy that shares no array or record with the value, and has none twice. */
export function copyOf<Value>(value: Value): Value {
  if (!isContainer(value)) return value;
  if (Array.isArray(value)) {
    const list: unknown[] = value.slice();
    list.forEach((element, i) => (list[i] = copyOf(element)));
    return list as Value;
  }
  const copy: Record<string, unknown> = { ...value };
  for (const key in copy) copy[key] = copyOf(copy[key]);
  return (value instanceof Object ? copy : Object.setPrototypeOf(copy, null)) as Value;
}

/**
 * Compares the successors of a state with those of its copy, and collects the constants of the model: the objects that
 * both lead to. Returns true if both have the same elements and fields throughout.
 */
export function compareWithCopy(one: unknown, other: unknown, constants: Set<object>): boolean {
  if (one === other) {
    if (typeof one === "object") containersIn(one, constants);
    return true;
  }
  if (!isContainer(one) || !isContainer(other)) return false;
  let isAlike = Array.isArray(one) === Array.isArray(other);
  if (Array.isArray(one) && Array.isArray(other)) {
    for (let i = 0; i < one.length; i++)
      if (!compareWithCopy(one.at(i), other.at(i), constants)) isAlike = false;
    return isAlike && one.length === other.length;
  }
  const keys = Object.keys(one);
  for (const key of keys) if (!compareWithCopy(one[key], other[key], constants)) isAlike = false;
  return isAlike && keys.length === Object.keys(other).length;
}

/** Writes states as texts that differ whenever their forms do. */
export class FormWriter {
  private readonly numbers = new WeakMap<object, number>();
  private count = 0;

  /** From now on, this object differs from all its copies. Returns its number. */
  distinguish(object: object): number {
    if (!this.numbers.has(object)) this.numbers.set(object, this.count++);
    return this.numbers.get(object)!;
  }

  textOf(value: unknown, seen = new Map<object, number>()): string {
    if (typeof value === "string") return JSON.stringify(value);
    if (typeof value === "function") return `#${this.distinguish(value)}`;
    if (typeof value !== "object" || value === null) return Object.is(value, -0) ? "-0" : String(value);
    if (seen.has(value)) return `@${seen.get(value)}`;
    seen.set(value, seen.size);
    if (value instanceof Set || value instanceof Map) return `<${this.textOf([...value], seen)}>`;
    // An instance of a class may have private fields, so it equals only itself.
    if (!isContainer(value) && !ArrayBuffer.isView(value)) return `#${this.distinguish(value)}`;
    let text = `${this.numbers.get(value) ?? ""}${Array.isArray(value) ? "" : JSON.stringify(Object.keys(value))}(`;
    for (const part of Object.values(value)) text += `${this.textOf(part, seen)},`;
    return `${text})`;
  }
}

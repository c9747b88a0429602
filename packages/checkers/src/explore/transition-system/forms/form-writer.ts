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
  if (Array.isArray(value)) return value.map(copyOf) as Value;
  const copy = Object.fromEntries(Object.entries(value).map(([key, part]) => [key, copyOf(part)]));
  return Object.setPrototypeOf(copy, Object.getPrototypeOf(value) as object | null) as Value;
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

  /** Finds and distinguishes the constants of a model: the objects that a state and its copy both lead to. */
  addConstants(successors: readonly unknown[], ofCopy: readonly unknown[]): Set<object> {
    const constants = new Set<object>();
    const compare = (one: unknown, other: unknown): void => {
      if (!isContainer(one) || !isContainer(other)) return;
      if (one === other) containersIn(one, constants);
      else if (Array.isArray(one)) for (let i = 0; i < one.length; i++) compare(one[i], other[i]);
      else for (const key in one) compare(one[key], other[key]);
    };
    compare(successors, ofCopy);
    for (const constant of constants) this.distinguish(constant);
    return constants;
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

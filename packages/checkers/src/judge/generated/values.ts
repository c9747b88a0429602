import { isRecord } from "@lightcone/base";

/** A value as a reader would type it. Keys are sorted, so equal values have equal texts. */
export function literalOf(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return "a function";
  if (Array.isArray(value)) return `[${value.map(literalOf).join(", ")}]`;
  if (value instanceof Promise) return "a promise";
  if (value instanceof Set || value instanceof Map)
    return `new ${value.constructor.name}([${[...value].map(literalOf).sort().join(", ")}])`;
  if (!isRecord(value) || value instanceof RegExp || value instanceof Error) return String(value);
  // Dates and URLs have no fields of their own.
  if (typeof value["toJSON"] === "function") return `new ${value.constructor.name}(${JSON.stringify(value)})`;
  const fields = Object.keys(value)
    .sort()
    .map((key) => `${/^\w+$/.test(key) ? key : JSON.stringify(key)}: ${literalOf(value[key])}`);
  return fields.length === 0 ? "{}" : `{ ${fields.join(", ")} }`;
}

/** An object literal of any realm, or an object without a prototype. */
const isPlain = (value: unknown): value is object =>
  isRecord(value) && Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null;

/** A deep copy of data. Unlike `structuredClone`, it passes on functions and the instances of other classes. */
export function copyOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copyOf);
  if (value instanceof Set) return new Set([...value].map(copyOf));
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, copyOf(item)]));
  if (ArrayBuffer.isView(value) && "slice" in value) return (value as Uint8Array).slice();
  if (!isPlain(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copyOf(item)]));
}

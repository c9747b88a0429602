import { isRecord } from "./is-record.ts";
import { Mistake } from "./mistake.ts";
import { refuseKey } from "./refuse-key.ts";

/**
 * Checks part of a value that came from outside. Throws a `Mistake` that says where it is, what it is, and what it
 * should be: "Line 7: event.at is "noon": give an integer."
 */
export type Shape<T> = (value: unknown, where: string) => T;

export const refuse = (value: unknown, where: string, wanted: string): never => {
  throw new Mistake(`${where} is ${value === undefined ? "missing" : shortened(value)}: give ${wanted}.`);
};

/** The value as JSON, shortened to fit into a sentence. */
function shortened(value: unknown): string {
  if (typeof value === "function") return "a function";
  const text =
    (typeof value === "object" || typeof value === "string" ? JSON.stringify(value) : undefined) ??
    String(value);
  return text.length > 60 ? `${text.slice(0, 60)}...` : text;
}

export const check =
  <T>(holds: (value: unknown) => boolean, wanted: string): Shape<T> =>
  (value, where) =>
    holds(value) ? (value as T) : refuse(value, where, wanted);

export const integer = check<number>(Number.isSafeInteger, "an integer");
export const count = check<number>(
  (value) => Number.isSafeInteger(value) && (value as number) >= 0,
  "an integer, zero or more",
);
export const flag = check<boolean>((value) => typeof value === "boolean", "true or false");
export const text = check<string>((value) => typeof value === "string", "a string");
export const aFunction = check<never>((value) => typeof value === "function", "a function");

/** An integer of any size, written as a string. */
export const bigInteger: Shape<bigint> = (value, where) =>
  typeof value === "string" && /^-?\d+$/.test(value)
    ? BigInt(value)
    : refuse(value, where, 'digits in quotes, such as "12"');

/** Any value: data from JSON is always plain. */
export const anything =
  <T>(): Shape<T> =>
  (value, where) =>
    value === undefined ? refuse(value, where, "a value, or null") : (value as T);

/** An index into a list of this length. */
export const placeAmong = (length: number, things: string): Shape<number> =>
  check(
    (value) => Number.isInteger(value) && (value as number) >= 0 && (value as number) < length,
    length === 0
      ? `nothing: there are no ${things}`
      : `an index from 0 to ${length - 1}: there are ${length} ${things}`,
  );

export const orNull =
  <T>(shape: Shape<T>): Shape<T | null> =>
  (value, where) =>
    value === null ? null : shape(value, where);

/** For a field that may be missing. */
export const orAbsent =
  <T>(shape: Shape<T>): Shape<T | undefined> =>
  (value, where) =>
    value === undefined ? undefined : shape(value, where);

export const oneOf = <Word extends string>(...words: readonly Word[]): Shape<Word> =>
  check(
    (value) => (words as readonly unknown[]).includes(value),
    words.map((word) => `"${word}"`).join(" or "),
  );

export const listOf =
  <T>(shape: Shape<T>): Shape<readonly T[]> =>
  (value, where) =>
    Array.isArray(value)
      ? Array.from(value, (part, i) => shape(part, `${where}[${i}]`))
      : refuse(value, where, "a list");

/** An object with these keys and no others. */
export const record =
  <T extends object>(shapes: { readonly [Key in keyof T]-?: Shape<T[Key]> }): Shape<T> =>
  (value, where) => {
    if (!isRecord(value)) return refuse(value, where, "an object");
    const keys = Object.keys(shapes);
    for (const key of Object.keys(value)) if (!keys.includes(key)) refuseKey(key, keys, where);
    const parts = keys.map((key) => {
      const own = Object.hasOwn(value, key) ? value[key] : undefined;
      return [key, (shapes as Record<string, Shape<unknown>>)[key]!(own, `${where}.${key}`)] as const;
    });
    return Object.fromEntries(parts.filter(([, part]) => part !== undefined)) as T;
  };

/** An object with any keys, whose values all have the same shape. */
export const dictionaryOf =
  <T>(shape: Shape<T>): Shape<Readonly<Record<string, T>>> =>
  (value, where) =>
    isRecord(value)
      ? Object.fromEntries(
          Object.entries(value).map(([key, part]) => [key, shape(part, `${where}[${JSON.stringify(key)}]`)]),
        )
      : refuse(value, where, "an object");

/** Parses JSON. `advice` says what to do if the text is not JSON. */
export function parsed(json: string, where: string, advice: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    throw new Mistake(`${where} is not JSON, it begins ${shortened(json.trimStart())}: ${advice}`);
  }
}

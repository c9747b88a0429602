export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null;

/**
 * Whether two values are equal plain data in every detail that code can observe without comparing references. Unlike
 * the identity of a state, this includes the order of keys, the sign of zero and the prototype of a record.
 */
export function isSameData(one: unknown, other: unknown): boolean {
  if (one === other) return one !== 0 || Object.is(one, other);
  if (!isObject(one) || !isObject(other)) return false;
  if (Array.isArray(one)) return Array.isArray(other) && isSameList(one, other);
  if (Object.getPrototypeOf(one) !== Object.getPrototypeOf(other)) return false;
  const keys = Object.keys(one);
  return isSameList(keys, Object.keys(other)) && keys.every((key) => isSameData(one[key], other[key]));
}

function isSameList(one: readonly unknown[], other: readonly unknown[]): boolean {
  if (one.length !== other.length) return false;
  for (let i = 0; i < one.length; i++) if (!isSameData(one[i], other[i])) return false;
  return true;
}

import { isObject } from "./same-data.ts";

/** A state that is a record. */
export type Fields = Readonly<Record<string, unknown>>;

export const isRecord = (state: unknown): state is Fields =>
  isObject(state) && Object.getPrototypeOf(state) === Object.prototype;

/** Whether the state is a record that a copy of its fields can replace: not frozen, and with no hidden or special key. */
export function isCopyable(state: unknown): state is Fields {
  if (!isRecord(state)) return false;
  let count = 0;
  for (const key in state) {
    if (key === "__proto__") return false;
    count++;
  }
  return (
    Object.isExtensible(state) &&
    Object.getOwnPropertyNames(state).length === count &&
    Object.getOwnPropertySymbols(state).length === 0
  );
}

/** Unlike a spread in Node 20, this gives all states with the same keys one hidden class, which keeps `next` fast. */
export const copyOf = <State extends Fields>(state: State): State => Object.assign({}, state);

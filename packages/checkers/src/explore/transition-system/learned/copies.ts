/**
 * In Node 20, `{ ...state }` gives its result a new hidden class for each hidden class of `state`. If such results are
 * passed to `next` again, V8 gives up its fast copy after four classes, for good, and `next` becomes three to four times
 * slower. So the search passes objects that were built key by key, which all have the same hidden class.
 */
import { isObject } from "./same-data.ts";

/** Copies would only cost time in newer engines. `Object.groupBy` came with Node 21, and with the browsers of that year. */
export const needsCopies = !("groupBy" in Object);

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

export const copyOf = <State extends Fields>(state: State): State => Object.assign({}, state);

import { getDataProperty, getPrototypeOf } from "../primordials.ts";

const { toStringTag } = Symbol;

/** The object's `Symbol.toStringTag`, such as `Promise`; null if it has none. */
export function getTag(value: object): string | null {
  const tag = getDataProperty(value, toStringTag);
  return typeof tag === "string" ? tag : null;
}

/** The name of an object's class: that of its prototype's constructor, or else its tag. */
export function getClassName(value: object): string | null {
  const prototype = getPrototypeOf(value);
  if (prototype === null) return null;
  const constructor = getDataProperty(prototype, "constructor");
  const name = typeof constructor === "function" ? getDataProperty(constructor, "name") : undefined;
  return typeof name === "string" && name !== "" ? name : getTag(value);
}

/** Whether an object inherits from the built-in `Error` of any realm. */
export function isError(value: unknown): value is object {
  let at = typeof value === "object" && value !== null ? getPrototypeOf(value) : null;
  for (let steps = 0; at !== null && steps < 100; steps += 1) {
    if (getDataProperty(at, "name") === "Error" && getDataProperty(at, "message") === "") return true;
    at = getPrototypeOf(at);
  }
  return false;
}

/** `TypeError: message`, without calling getters. If the error's name is only `Error`, its class name is used. */
export function formatError(error: object): string {
  const own = getDataProperty(error, "name");
  const name = typeof own === "string" && own !== "Error" ? own : (getClassName(error) ?? "Error");
  const message = getDataProperty(error, "message");
  return typeof message === "string" && message !== "" ? `${name}: ${message}` : name;
}

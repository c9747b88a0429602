import { dataProperty, prototypeOf } from "../pristine.ts";

const { toStringTag } = Symbol;

/** The object's `Symbol.toStringTag`, such as `Promise`; null if it has none. */
export function tagOf(value: object): string | null {
  const tag = dataProperty(value, toStringTag);
  return typeof tag === "string" ? tag : null;
}

/** The name of an object's class: that of its prototype's constructor, or else its tag. */
export function className(value: object): string | null {
  const prototype = prototypeOf(value);
  if (prototype === null) return null;
  const constructor = dataProperty(prototype, "constructor");
  const name = typeof constructor === "function" ? dataProperty(constructor, "name") : undefined;
  return typeof name === "string" && name !== "" ? name : tagOf(value);
}

/** Whether an object inherits from the built-in `Error` of any realm. */
export function isError(value: unknown): value is object {
  let at = typeof value === "object" && value !== null ? prototypeOf(value) : null;
  for (let steps = 0; at !== null && steps < 100; steps += 1) {
    if (dataProperty(at, "name") === "Error" && dataProperty(at, "message") === "") return true;
    at = prototypeOf(at);
  }
  return false;
}

/** `TypeError: message`, without calling getters. If the error's name is only `Error`, its class name is used. */
export function errorText(error: object): string {
  const own = dataProperty(error, "name");
  const name = typeof own === "string" && own !== "Error" ? own : (className(error) ?? "Error");
  const message = dataProperty(error, "message");
  return typeof message === "string" && message !== "" ? `${name}: ${message}` : name;
}

/** Data for code that must be able to trust its form, such as the components of a course. */

/** `mistake` completes a sentence that begins with "The data". */
export type Plain = { readonly value: unknown } | { readonly mistake: string };

/** Sizes are counted as in the sandbox: 8 for each value, and 1 for each character. */
const most = { size: 4_000_000, depth: 32 };

/** These keys could change a prototype, pass for an element of React, or become markup. */
const refusedKeys = ["__proto__", "$$typeof", "dangerouslySetInnerHTML"];

class Refusal extends Error {}

/** Copies data that JSON can represent, without fields that are undefined. It reads no more than the limits allow. */
export function plainCopy(data: unknown): Plain {
  const path: (string | number)[] = [];
  let size = 0;

  function refuse(what: string): never {
    const place = path.map((step) => (typeof step === "number" ? `[${step}]` : `.${step.slice(0, 30)}`));
    throw new Refusal(`contains ${what}${path.length === 0 ? "" : ` at ${place.join("")}`}`);
  }

  function grow(by: number): void {
    size += by;
    if (size > most.size) throw new Refusal(`is larger than ${most.size / 1_000_000} MB`);
  }

  function copyAt(step: string | number, value: unknown): unknown {
    if (path.length === most.depth) throw new Refusal(`is nested more than ${most.depth} levels deep`);
    path.push(step);
    const copy = copyOf(value);
    path.pop();
    return copy;
  }

  function copyOf(value: unknown): unknown {
    grow(typeof value === "string" ? 8 + value.length : 8);
    if (value === null || typeof value === "boolean" || typeof value === "string") return value;
    if (typeof value === "number") return Number.isFinite(value) ? value + 0 : refuse(String(value)); // -0 + 0 is 0
    if (typeof value !== "object") return refuse(value === undefined ? "undefined" : `a ${typeof value}`);
    if (Array.isArray(value)) return Array.from(value, (item, index) => copyAt(index, item));
    const prototype: unknown = Object.getPrototypeOf(value);
    // The object may belong to another realm, which has its own `Object.prototype`.
    if (prototype !== null && Object.getPrototypeOf(prototype) !== null) {
      const kind = Object.prototype.toString.call(value).slice("[object ".length, -1);
      return refuse(kind === "Map" || kind === "Set" ? `a ${kind}` : "an object of a class");
    }
    const copy: Record<string, unknown> = {};
    for (const [key, item] of Object.entries(value)) {
      if (refusedKeys.includes(key)) refuse(`the key ${key}`);
      grow(key.length);
      if (item !== undefined) copy[key] = copyAt(key, item);
    }
    return copy;
  }

  try {
    return { value: copyOf(data) };
  } catch (error) {
    return { mistake: error instanceof Refusal ? error.message : "throws an error when it is read" };
  }
}

import {
  append,
  getDataProperty,
  uncurryGetter,
  is,
  isArray,
  ownKeys,
  getOwnDescriptor,
  slice,
  uncurryThis,
} from "../primordials.ts";
import { unwrapProxy } from "../proxies.ts";
import { describeBuiltIn } from "./built-in.ts";
import { getClassName } from "./class-name.ts";
import { createGroup, markOmitted, createText, type Doc, type Item } from "./layout.ts";
import { limits } from "./limits.ts";
import { cut, groupDigits, isIdentifier, quote } from "./text.ts";

/** The position of a value: how many characters are left, and the objects that contain it. */
export type Place = {
  readonly room: { characters: number };
  readonly depth: number;
  readonly inside: Ancestor | null;
};
type Ancestor = { readonly object: object; readonly inside: Ancestor | null };

/** Describes any value without calling its getters. Traps of a proxy do run; if they throw, the text says so. */
export function describe(value: unknown, place: Place): Doc {
  if (place.room.characters <= 0) return createText("…");
  const doc = attemptToDescribe(value, place);
  place.room.characters -= doc.items.length === 0 ? doc.open.length + 2 : 4;
  return doc;
}

function attemptToDescribe(value: unknown, place: Place): Doc {
  try {
    return describeWhole(unwrapProxy(value), place);
  } catch {
    return createText("(throws when it is looked at)");
  }
}

function describeWhole(value: unknown, place: Place): Doc {
  if (typeof value === "function") return createText(describeFunction(value));
  if (typeof value !== "object" || value === null) return createText(describePrimitive(value));
  for (let at = place.inside; at !== null; at = at.inside)
    if (at.object === value) return createText("(circular)");
  const within = {
    room: place.room,
    depth: place.depth + 1,
    inside: { object: value, inside: place.inside },
  };
  const isDeep = place.depth >= limits.depth;
  if (isArray(value))
    return isDeep ? createText("[…]") : createGroup("[", describeElements(value, within), "]", "");
  return (
    describeBuiltIn(value, isDeep, (inner) => describe(inner, within)) ??
    describeRecord(value, isDeep, within)
  );
}

const getFunctionSource = uncurryThis(Function.prototype.toString);

/** `function name` or `class Name`, without the body. */
function describeFunction(value: object): string {
  const isClass = slice(getFunctionSource(value), 0, 5) === "class";
  const name = getDataProperty(value, "name");
  const shown = typeof name === "string" && name !== "" ? cut(name, 100).kept : "(anonymous)";
  return `${isClass ? "class" : "function"} ${shown}`;
}

function describeRecord(value: object, isDeep: boolean, within: Place): Doc {
  const name = getClassName(value);
  const open = name === null || name === "Object" ? "{" : `${name} {`;
  return isDeep ? createText(`${open}…}`) : createGroup(open, describeProperties(value, within), "}", " ");
}

function describeProperties(value: object, within: Place): Item[] {
  const items: Item[] = [];
  const keys = ownKeys(value);
  const end = keys.length < limits.places ? keys.length : limits.places;
  let hidden = keys.length - end; // the remaining keys are counted without checking whether they are enumerable, because there may be millions
  for (let at = 0; at < end; at += 1) {
    const key = keys[at]!;
    const descriptor = getOwnDescriptor(value, key);
    if (descriptor?.enumerable !== true) continue;
    if (items.length === limits.entries || within.room.characters <= 0) hidden += 1;
    else append(items, { label: `${formatKey(key)}: `, doc: describeProperty(descriptor, within) });
  }
  if (hidden > 0) append(items, markOmitted(hidden));
  return items;
}

function describeProperty({ get, set, value }: PropertyDescriptor, within: Place): Doc {
  if (get !== undefined) return createText("(getter)");
  return set !== undefined ? createText("(setter)") : describe(value, within);
}

/** The elements of an array. Consecutive missing elements are counted. */
function describeElements(array: readonly unknown[], within: Place): Item[] {
  const items: Item[] = [];
  const end = array.length < limits.places ? array.length : limits.places;
  let at = 0;
  while (at < end && items.length < limits.entries && within.room.characters > 0) {
    const first = at;
    let descriptor = getOwnDescriptor(array, at);
    while (descriptor === null && at < end) descriptor = ++at < end ? getOwnDescriptor(array, at) : null;
    if (at > first) append(items, { label: "", doc: createText(`(${groupDigits(at - first)} empty)`) });
    if (descriptor !== null) append(items, { label: "", doc: describeProperty(descriptor, within) });
    if (descriptor !== null) at += 1;
  }
  if (at < array.length) append(items, markOmitted(array.length - at));
  return items;
}

/** Larger integers are not written out, because that would take long. */
const largest = 10n ** 300n;

const getDescription = uncurryGetter<string | undefined>(Symbol.prototype, "description");

function describePrimitive(value: unknown): string {
  switch (typeof value) {
    case "string": {
      const { kept, left } = cut(value, limits.text);
      return left === 0 ? quote(kept) : `${quote(kept)} (and ${groupDigits(left)} more characters)`;
    }
    case "number":
      return is(value, -0) ? "-0" : `${value}`;
    case "bigint":
      return value > largest || value < -largest ? "(an integer of over 300 digits)" : `${value}n`;
    case "symbol":
      return formatSymbol(value);
    default:
      return value === null ? "null" : `${value as boolean | undefined}`;
  }
}

const formatSymbol = (symbol: symbol): string =>
  `Symbol(${cut(getDescription(symbol) ?? "", limits.text).kept})`;

/** A property's name as it is written in an object literal. */
function formatKey(key: PropertyKey): string {
  if (typeof key === "symbol") return `[${formatSymbol(key)}]`;
  const name = `${key}`;
  if (name === "__proto__") return '["__proto__"]'; // without brackets, it would set the prototype
  return isIdentifier(name) ? name : describePrimitive(name);
}

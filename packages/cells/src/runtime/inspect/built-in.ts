import { append, apply, uncurryGetter, getPrototypeOf, uncurryThis } from "../primordials.ts";
import { getClassName, formatError, isError, getTag } from "./class-name.ts";
import { createGroup, markOmitted, createText, type Doc, type Item } from "./layout.ts";
import { limits } from "./limits.ts";
import { cut, groupDigits } from "./text.ts";

type Describe = (inner: unknown) => Doc;

/** Describes built-in objects with a notation of their own, such as maps; null for all other objects. */
export function describeBuiltIn(value: object, isDeep: boolean, describe: Describe): Doc | null {
  if (isError(value)) return createText(cut(formatError(value), limits.text).kept);
  if (getTag(value) === "Promise") return createText(promise);
  return (
    describeRegExp(value) ??
    describeMap(value, isDeep, describe) ??
    describeSet(value, isDeep, describe) ??
    describeTypedArray(value, isDeep, describe)
  );
}

const promise =
  "Promise /* a cell does not wait for promises: the result would come after the cell has ended */";

/**
 * Calls a getter or method of one kind of object. Returns undefined if the object is of another kind, because it throws
 * then.
 */
function attempt<Result>(read: (self: unknown) => Result, value: object): Result | undefined {
  try {
    return read(value);
  } catch {
    return undefined;
  }
}

const getSource = uncurryGetter<string>(RegExp.prototype, "source");
const flags = [
  { letter: "g", isSet: uncurryGetter<boolean>(RegExp.prototype, "global") },
  { letter: "i", isSet: uncurryGetter<boolean>(RegExp.prototype, "ignoreCase") },
  { letter: "m", isSet: uncurryGetter<boolean>(RegExp.prototype, "multiline") },
  { letter: "s", isSet: uncurryGetter<boolean>(RegExp.prototype, "dotAll") },
  { letter: "u", isSet: uncurryGetter<boolean>(RegExp.prototype, "unicode") },
  { letter: "y", isSet: uncurryGetter<boolean>(RegExp.prototype, "sticky") },
];

function describeRegExp(value: object): Doc | null {
  const source = attempt(getSource, value);
  if (source === undefined) return null;
  let written = `/${cut(source, limits.text).kept}/`;
  for (let at = 0; at < flags.length; at += 1)
    if (attempt(flags[at]!.isSet, value) === true) written += flags[at]!.letter;
  return createText(written);
}

type Step = { readonly done?: boolean; readonly value: unknown };

/** Describes a collection with the original iterator, which a cell may have replaced. */
function createWalker<Collection extends object>(sample: Collection, entries: (this: Collection) => object) {
  const begin = uncurryThis(entries);
  const next = uncurryThis((getPrototypeOf(apply(entries, sample, [])) as { next(): Step }).next);
  const getSize = uncurryGetter<number>(getPrototypeOf(sample)!, "size");
  return (value: object, isDeep: boolean, name: string, itemOf: (entry: unknown) => Item): Doc | null => {
    const size = attempt(getSize, value);
    if (size === undefined) return null;
    const open = `${name}(${groupDigits(size)}) {`;
    if (isDeep) return createText(`${open}…}`);
    const items: Item[] = [];
    const iterator = begin(value);
    for (let step = next(iterator); step.done !== true; step = next(iterator)) {
      if (items.length === limits.entries) {
        append(items, markOmitted(size - limits.entries));
        break;
      }
      append(items, itemOf(step.value));
    }
    return createGroup(open, items, "}", " ");
  };
}

const walkMap = createWalker(new Map(), Map.prototype.entries);
const walkSet = createWalker(new Set(), Set.prototype.values);

const describeMap = (value: object, isDeep: boolean, describe: Describe): Doc | null =>
  walkMap(value, isDeep, getClassName(value) ?? "Map", (entry) => {
    const pair = entry as readonly [unknown, unknown];
    const key = describe(pair[0]);
    return { label: `${key.flat ?? "(…)"} => `, doc: describe(pair[1]) };
  });

const describeSet = (value: object, isDeep: boolean, describe: Describe): Doc | null =>
  walkSet(value, isDeep, getClassName(value) ?? "Set", (entry) => ({ label: "", doc: describe(entry) }));

const typedArray = getPrototypeOf(Uint8Array.prototype)!;
const getTypedArrayName = uncurryGetter<string | undefined>(typedArray, Symbol.toStringTag);
const getLength = uncurryGetter<number>(typedArray, "length");

function describeTypedArray(value: object, isDeep: boolean, describe: Describe): Doc | null {
  const type = getTypedArrayName(value);
  if (type === undefined) return null;
  const length = getLength(value);
  const open = `${type}(${groupDigits(length)}) [`;
  if (isDeep) return createText(`${open}…]`);
  const items: Item[] = [];
  for (let at = 0; at < length && at < limits.entries; at += 1)
    append(items, { label: "", doc: describe((value as Readonly<Record<number, unknown>>)[at]) });
  if (length > limits.entries) append(items, markOmitted(length - limits.entries));
  return createGroup(open, items, "]", "");
}

/**
 * Proxies for the objects and functions of a cell that each node evaluates for itself. A stand-in acts on the running node's
 * copy of its object, and outside of nodes on the first one. A part that is read outside of nodes, such as a route of a table,
 * is a stand-in too, because a node may use it later.
 */
import { isObject } from "./freeze.ts";
import { apply, dataProperty, descriptorOf, isArray, ownKeys, ownProperty, uncurried } from "./pristine.ts";
import type { ServicesHelper } from "./services.ts";

export type Names = Readonly<Record<string, unknown>>;

type Evaluations = {
  readonly helper: ServicesHelper;
  /** Evaluates the cell again, for the running node. */
  evaluate(this: void): Names;
  /** Whether all nodes use this very object, so that it needs no stand-in. */
  isCommon(this: void, value: object): boolean;
};

/** The way to an object in each evaluation: a name of the cell, or a property of its parent. */
type Path = { readonly key: PropertyKey; readonly parent: Path | null };

/** One evaluation of the cell, with the objects that paths have led to, and the stand-ins for them. */
type Copy = {
  readonly names: Names;
  readonly objects: Map<Path, unknown>;
  readonly standIns: Map<unknown, object>;
};

type Callable = (...values: unknown[]) => unknown;

/** For each stand-in, a function that gives the object on which it acts now. */
const sources = new WeakMap<object, () => object>();

// Freezing and printing call the next two functions while a cell may have replaced the methods of weak maps.
const sourceIn = uncurried(WeakMap.prototype.get) as (
  map: typeof sources,
  key: unknown,
) => (() => object) | undefined;

export const isStandIn = (value: object): boolean => sourceIn(sources, value) !== undefined;

/** The object on which a stand-in acts now. Any other value is returned as it is. */
export const behind = (value: unknown): unknown => sourceIn(sources, value)?.() ?? value;

/** The same names, with stand-ins for the objects that the cell has made. */
export function withStandIns(names: Names, { helper, evaluate, isCommon }: Evaluations): Names {
  const paths = new Map<Path, object>();
  const copies = new WeakMap<object, Copy>();
  const first: Copy = { names, objects: new Map(), standIns: new Map() };

  function currentCopy(): Copy {
    const node = helper.owner();
    if (node === null) return first;
    const known = copies.get(node);
    if (known !== undefined) return known;
    const copy: Copy = { names: evaluate(), objects: new Map(), standIns: new Map() };
    copies.set(node, copy);
    // The node may move its objects later.
    for (const path of paths.keys()) objectAt(path, copy);
    return copy;
  }

  function objectAt(path: Path, copy: Copy): unknown {
    if (copy.objects.has(path)) return copy.objects.get(path);
    const parent = path.parent === null ? copy.names : objectAt(path.parent, copy);
    const value = isObject(parent) ? dataProperty(parent, path.key) : undefined;
    copy.objects.set(path, value);
    if (isObject(value) && !isCommon(value)) copy.standIns.set(value, paths.get(path)!);
    return value;
  }

  function objectNow(path: Path): object {
    const value = objectAt(path, currentCopy());
    if (isObject(value)) return value;
    throw new TypeError(
      `This node's copy of the answer has no object \`${textOf(path)}\`. Let the answer make the same objects each time it starts.`,
    );
  }

  /** `value` is what the first evaluation has at this path. */
  function standInAt(path: Path, value: unknown): unknown {
    if (!isObject(value) || isStandIn(value) || isCommon(value)) return value;
    const known = first.standIns.get(value);
    if (known !== undefined) return known;
    const standIn = proxyFor(value, {
      object: () => objectNow(path),
      part(key, part) {
        const isLasting = helper.owner() === null && dataProperty(value, key) === part;
        return isLasting ? standInAt({ key, parent: path }, part) : knownAs(part);
      },
      result: knownAs,
      // Outside of nodes, the function may keep its argument for them.
      argument: (given) => (helper.owner() === null ? given : behind(given)),
    });
    helper.addStandIn(standIn, () => objectNow(path));
    paths.set(path, standIn);
    first.objects.set(path, value);
    first.standIns.set(value, standIn);
    return standIn;
  }

  /** An object that has a stand-in always appears as that, so that `===` works. */
  const knownAs = (value: unknown): unknown => currentCopy().standIns.get(value) ?? value;

  const entries = Object.entries(names).map(([key, value]) => [key, standInAt({ key, parent: null }, value)]);
  return Object.fromEntries(entries) as Names;
}

const textOf = ({ key, parent }: Path): string =>
  parent === null ? String(key) : `${textOf(parent)}.${String(key)}`;

/** The object of a stand-in, and the values that leave and enter it. */
type Access = {
  object(this: void): object;
  part(key: PropertyKey, value: unknown): unknown;
  result(value: unknown): unknown;
  argument(this: void, value: unknown): unknown;
};

/** The target of the proxy is an empty object of the same kind, because a proxy may not contradict a frozen target. */
function proxyFor(first: object, access: Access): object {
  const target = emptyLike(first);
  let isFrozen = false;
  const object = () => (isFrozen ? target : access.object());
  const receiverOf = (receiver: unknown) => (receiver === standIn ? access.object() : receiver);

  function describe(key: PropertyKey): PropertyDescriptor | undefined {
    if (isFrozen) return descriptorOf(target, key);
    const descriptor = ownProperty(access.object(), key);
    if (descriptor === null) return undefined;
    if (key === "length" && isArray(target)) return { ...descriptor, writable: true };
    if ("value" in descriptor) descriptor.value = access.part(key, descriptor.value);
    return { ...descriptor, configurable: true };
  }

  const standIn: object = new Proxy(target, {
    get(_, key, receiver) {
      if (isFrozen && Object.hasOwn(target, key)) return Reflect.get(target, key, receiver) as unknown;
      const owner = access.object();
      const value: unknown = Reflect.get(owner, key, receiverOf(receiver));
      if (genericMethods.has(value)) return value;
      const part = access.part(key, value);
      if (typeof part !== "function" || isStandIn(part) || key === "constructor") return part;
      return Object.hasOwn(owner, key) && Object.isFrozen(part) ? part : methodFor(part as Callable, access);
    },
    set: (_, key, value, receiver) =>
      Reflect.set(object(), key, access.argument(value), receiver === standIn ? object() : receiver),
    has: (_, key) => Reflect.has(object(), key),
    ownKeys: () => ownKeys(object()),
    getOwnPropertyDescriptor: (_, key) => describe(key),
    defineProperty: (_, key, descriptor) => Reflect.defineProperty(object(), key, descriptor),
    deleteProperty: (_, key) => Reflect.deleteProperty(object(), key),
    getPrototypeOf: () => Reflect.getPrototypeOf(object()),
    setPrototypeOf: (_, prototype) => Reflect.setPrototypeOf(object(), prototype),
    // The simulator freezes states and messages. From then on, the properties are the same for all nodes.
    preventExtensions() {
      if (isFrozen) return true;
      for (const key of ownKeys(target)) Reflect.deleteProperty(target, key);
      for (const key of ownKeys(access.object())) Reflect.defineProperty(target, key, describe(key)!);
      Reflect.setPrototypeOf(target, Reflect.getPrototypeOf(access.object()));
      Object.freeze(target);
      isFrozen = true;
      return true;
    },
    apply: (_, self, values: unknown[]) =>
      access.result(apply(access.object() as Callable, behind(self), values.map(access.argument))),
    construct: (_, values: unknown[], made) =>
      Reflect.construct(
        access.object() as Callable,
        values.map(access.argument),
        receiverOf(made) as Callable,
      ) as object,
  });
  sources.set(standIn, access.object);
  return standIn;
}

function emptyLike(value: object): object {
  // A bound function is a constructor without the fixed property `prototype`.
  if (typeof value === "function") return function () {}.bind(null);
  return isArray(value) ? [] : {};
}

/** Methods such as `map` and `bind` work on a proxy, and then pass its stand-ins on. */
const genericMethods = new Set<unknown>(
  [Object.prototype, Array.prototype, Function.prototype].flatMap((prototype) =>
    Object.getOwnPropertyNames(prototype)
      .map((key) => dataProperty(prototype, key))
      .filter(isObject),
  ),
);

const methods = new WeakMap<Access, WeakMap<Callable, Callable>>();

/** Other methods need the object itself, for its private fields or the entries of a map. */
function methodFor(method: Callable, access: Access): Callable {
  const known = methods.get(access) ?? new WeakMap<Callable, Callable>();
  methods.set(access, known);
  const proxy =
    known.get(method) ??
    new Proxy(method, {
      apply: (_, self, values: unknown[]) => access.result(apply(method, behind(self), values.map(behind))),
    });
  known.set(method, proxy);
  return proxy;
}

/** Plain data with the objects behind its stand-ins, because a proxy cannot leave its thread. Unchanged parts are not copied. */
export function withoutStandIns(data: unknown, known = new Map<object, unknown>()): unknown {
  const value = behind(data);
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
  if (known.has(value)) return known.get(value);
  known.set(value, value);
  let result = value;
  for (const [key, part] of Object.entries(value)) {
    const plain = withoutStandIns(part, known);
    if (Object.is(plain, part)) continue;
    if (result === value) result = isArray(value) ? [...(value as unknown[])] : { ...value };
    Reflect.set(result, key, plain);
  }
  known.set(value, result);
  return result;
}

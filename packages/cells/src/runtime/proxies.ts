/**
 * Proxies for the objects and functions of a cell that each node evaluates for itself. A proxy acts on the running node's
 * copy of its object, and outside of nodes on the first one. A part that is read outside of nodes, such as a route of a table,
 * is a proxy too, because a node may use it later.
 */
import { isObject } from "./freeze.ts";
import {
  apply,
  getDataProperty,
  getOwnPropertyDescriptor,
  isArray,
  ownKeys,
  getOwnDescriptor,
  uncurryThis,
} from "./primordials.ts";
import type { ServicesHelper } from "./services.ts";

export type Names = Readonly<Record<string, unknown>>;

type Evaluations = {
  readonly helper: ServicesHelper;
  /** Evaluates the cell again, for the running node. */
  evaluate(this: void): Names;
  /** Whether all nodes use this very object, so that it needs no proxy. */
  isCommon(this: void, value: object): boolean;
};

/** The way to an object in each evaluation: a name of the cell, or a property of its parent. */
type Path = { readonly key: PropertyKey; readonly parent: Path | null };

/** One evaluation of the cell, with the objects that paths have led to, and the proxies for them. */
type Copy = {
  readonly names: Names;
  readonly objects: Map<Path, unknown>;
  readonly proxies: Map<unknown, object>;
};

type Callable = (...values: unknown[]) => unknown;

/** For each proxy, a function that gives the object on which it acts now. */
const sources = new WeakMap<object, () => object>();

// Freezing and printing call the next two functions while a cell may have replaced the methods of weak maps.
const getSource = uncurryThis(WeakMap.prototype.get) as (
  map: typeof sources,
  key: unknown,
) => (() => object) | undefined;

export const isProxy = (value: object): boolean => getSource(sources, value) !== undefined;

/** The object on which a proxy acts now. Any other value is returned as it is. */
export const unwrapProxy = (value: unknown): unknown => getSource(sources, value)?.() ?? value;

/** The same names, with proxies for the objects that the cell has made. */
export function wrapInProxies(names: Names, { helper, evaluate, isCommon }: Evaluations): Names {
  const paths = new Map<Path, object>();
  const copies = new WeakMap<object, Copy>();
  const first: Copy = { names, objects: new Map(), proxies: new Map() };

  function getCurrentCopy(): Copy {
    const node = helper.owner();
    if (node === null) return first;
    const known = copies.get(node);
    if (known !== undefined) return known;
    const copy: Copy = { names: evaluate(), objects: new Map(), proxies: new Map() };
    copies.set(node, copy);
    // The node may move its objects later.
    for (const path of paths.keys()) resolvePath(path, copy);
    return copy;
  }

  function resolvePath(path: Path, copy: Copy): unknown {
    if (copy.objects.has(path)) return copy.objects.get(path);
    const parent = path.parent === null ? copy.names : resolvePath(path.parent, copy);
    const value = isObject(parent) ? getDataProperty(parent, path.key) : undefined;
    copy.objects.set(path, value);
    if (isObject(value) && !isCommon(value)) copy.proxies.set(value, paths.get(path)!);
    return value;
  }

  function getCurrentObject(path: Path): object {
    const value = resolvePath(path, getCurrentCopy());
    if (isObject(value)) return value;
    throw new TypeError(
      `This node's copy of the answer has no object \`${formatPath(path)}\`. Let the answer make the same objects each time it starts.`,
    );
  }

  /** `value` is what the first evaluation has at this path. */
  function getProxy(path: Path, value: unknown): unknown {
    if (!isObject(value) || isProxy(value) || isCommon(value)) return value;
    const known = first.proxies.get(value);
    if (known !== undefined) return known;
    const proxy = createProxy(value, {
      object: () => getCurrentObject(path),
      part(key, part) {
        const isLasting = helper.owner() === null && getDataProperty(value, key) === part;
        return isLasting ? getProxy({ key, parent: path }, part) : toKnownProxy(part);
      },
      result: toKnownProxy,
      // Outside of nodes, the function may keep its argument for them.
      argument: (given) => (helper.owner() === null ? given : unwrapProxy(given)),
    });
    helper.addProxy(proxy, () => getCurrentObject(path));
    paths.set(path, proxy);
    first.objects.set(path, value);
    first.proxies.set(value, proxy);
    return proxy;
  }

  /** An object that has a proxy always appears as that, so that `===` works. */
  const toKnownProxy = (value: unknown): unknown => getCurrentCopy().proxies.get(value) ?? value;

  const entries = Object.entries(names).map(([key, value]) => [key, getProxy({ key, parent: null }, value)]);
  return Object.fromEntries(entries) as Names;
}

const formatPath = ({ key, parent }: Path): string =>
  parent === null ? String(key) : `${formatPath(parent)}.${String(key)}`;

/** The object of a proxy, and the values that leave and enter it. */
type Access = {
  object(this: void): object;
  part(key: PropertyKey, value: unknown): unknown;
  result(value: unknown): unknown;
  argument(this: void, value: unknown): unknown;
};

/** The target of the proxy is an empty object of the same kind, because a proxy may not contradict a frozen target. */
function createProxy(first: object, access: Access): object {
  const target = createEmptyTarget(first);
  let isFrozen = false;
  const object = () => (isFrozen ? target : access.object());
  const resolveReceiver = (receiver: unknown) => (receiver === proxy ? access.object() : receiver);

  function describe(key: PropertyKey): PropertyDescriptor | undefined {
    if (isFrozen) return getOwnPropertyDescriptor(target, key);
    const descriptor = getOwnDescriptor(access.object(), key);
    if (descriptor === null) return undefined;
    if (key === "length" && isArray(target)) return { ...descriptor, writable: true };
    if ("value" in descriptor) descriptor.value = access.part(key, descriptor.value);
    return { ...descriptor, configurable: true };
  }

  const proxy: object = new Proxy(target, {
    get(_, key, receiver) {
      if (isFrozen && Object.hasOwn(target, key)) return Reflect.get(target, key, receiver) as unknown;
      const owner = access.object();
      const value: unknown = Reflect.get(owner, key, resolveReceiver(receiver));
      if (genericMethods.has(value)) return value;
      const part = access.part(key, value);
      if (typeof part !== "function" || isProxy(part) || key === "constructor") return part;
      return Object.hasOwn(owner, key) && Object.isFrozen(part) ? part : wrapMethod(part as Callable, access);
    },
    set: (_, key, value, receiver) =>
      Reflect.set(object(), key, access.argument(value), receiver === proxy ? object() : receiver),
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
      access.result(apply(access.object() as Callable, unwrapProxy(self), values.map(access.argument))),
    construct: (_, values: unknown[], made) =>
      Reflect.construct(
        access.object() as Callable,
        values.map(access.argument),
        resolveReceiver(made) as Callable,
      ) as object,
  });
  sources.set(proxy, access.object);
  return proxy;
}

function createEmptyTarget(value: object): object {
  // A bound function is a constructor without the fixed property `prototype`.
  if (typeof value === "function") return function () {}.bind(null);
  return isArray(value) ? [] : {};
}

/** Methods such as `map` and `bind` work on a proxy, and then pass its proxies on. */
const genericMethods = new Set<unknown>(
  [Object.prototype, Array.prototype, Function.prototype].flatMap((prototype) =>
    Object.getOwnPropertyNames(prototype)
      .map((key) => getDataProperty(prototype, key))
      .filter(isObject),
  ),
);

const methods = new WeakMap<Access, WeakMap<Callable, Callable>>();

/** Other methods need the object itself, for its private fields or the entries of a map. */
function wrapMethod(method: Callable, access: Access): Callable {
  const known = methods.get(access) ?? new WeakMap<Callable, Callable>();
  methods.set(access, known);
  const proxy =
    known.get(method) ??
    new Proxy(method, {
      apply: (_, self, values: unknown[]) =>
        access.result(apply(method, unwrapProxy(self), values.map(unwrapProxy))),
    });
  known.set(method, proxy);
  return proxy;
}

/** Plain data with the objects inside its proxies, because a proxy cannot leave its thread. Unchanged parts are not copied. */
export function unwrapProxiesDeeply(data: unknown, known = new Map<object, unknown>()): unknown {
  const value = unwrapProxy(data);
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
  if (known.has(value)) return known.get(value);
  known.set(value, value);
  let result = value;
  for (const [key, part] of Object.entries(value)) {
    const plain = unwrapProxiesDeeply(part, known);
    if (Object.is(plain, part)) continue;
    if (result === value) result = isArray(value) ? [...(value as unknown[])] : { ...value };
    Reflect.set(result, key, plain);
  }
  known.set(value, result);
  return result;
}

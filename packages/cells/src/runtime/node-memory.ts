/**
 * A cell whose variables are a node's memory. Later cells get proxies for its objects and functions. When a service first uses one,
 * its node evaluates the cell for itself, and uses that copy until it crashes.
 *
 * All other code, such as the handler of a protocol, uses the cell's first evaluation. That one is read-only, because all
 * nodes and all runs share it.
 *
 * A variable that the cell assigns to reaches later cells in a box, from which they read the running node's value.
 */
import { type TopLevel, topLevelOf, unboxNames } from "@lightcone/services/compile";
import type { Body } from "./compile.ts";
import { freezeDeeply, isObject } from "./freeze.ts";
import type { Prepared } from "./prepare.ts";
import { getValues } from "./primordials.ts";
import type { ServicesHelper } from "./services.ts";
import { isProxy, type Names, wrapInProxies } from "./proxies.ts";
import { replaceCode, type Transpiled } from "./transpile.ts";
import { addCode } from "./additions.ts";

/** The name under which the code of such a cell gets its `Hooks`. */
export const hooksName = "lightcone$memory";

type Hooks = {
  /** Gets a function that reads all variables, also the private ones. */
  declare(read: () => readonly unknown[]): void;
  /** Comes before an assignment to a variable. The result passes the assignment's value on. */
  assign(name: string): (value: unknown) => unknown;
};

export type NodeMemory = {
  /** The cell, with code that needs the hooks. */
  readonly cell: Prepared;
  readonly hooks: Hooks;
  /** A later cell, with code that reads the boxes. */
  unbox(later: Prepared): Prepared;
  /** Evaluates the cell with `run`, and returns its value and the names for later cells. `inputs` are its imports and the values of earlier cells. */
  evaluate(run: () => ReturnType<Body>, inputs: readonly unknown[]): ReturnType<Body>;
};

/** A node's evaluation of the cell: the values of its names at the end, and a function that reads its variables now. */
type Copy = { readonly names: Names; readonly read: () => readonly unknown[] };

type Surroundings = {
  readonly later: readonly Prepared[];
  /** Undefined if the chain has no services. */
  readonly helper: ServicesHelper | undefined;
  readonly intrinsics: readonly object[];
  freeze(this: void, values: readonly unknown[]): void;
};

export function openNodeMemory(
  cell: Prepared,
  { later, helper, intrinsics, freeze }: Surroundings,
): NodeMemory {
  const { transpiled, variables, functions, objects, assignments } = getHookedCell(cell.transpiled);
  const used = findUsedNames(later, cell);
  const boxed = used.filter((name) => helper !== undefined && assignments.some((one) => one.name === name));
  const changed = new Set<string>();
  const copies = new WeakMap<object, Copy>();
  let readVariables: (() => readonly unknown[]) | null = null;
  let isEvaluating = true;
  const hooks: Hooks = Object.freeze({
    declare: (read) => void (readVariables = read),
    assign(name) {
      if (isEvaluating) return same;
      if (helper?.owner()) {
        changed.add(name);
        return same;
      }
      throw new TypeError(
        `The code changes \`${name}\`, a variable at the top of the answer, so all nodes and all runs would share it. Keep this value in the node's state.`,
      );
    },
  } satisfies Hooks);

  function evaluateFirst(run: () => ReturnType<Body>): ReturnType<Body> {
    try {
      const result = run();
      freeze([...getValues(result[1]), ...readVariables!()]);
      return result;
    } catch (error) {
      // A cell that begins with `setInterval` or `crypto.randomUUID()` can run only inside a node.
      const hasProxies = used.every((name) => [...functions, ...objects, ...boxed].includes(name));
      if (!helper?.needsNode(error) || !hasProxies) throw error;
      const entries = used.map((name) => [
        name,
        createThrowingPlaceholder(functions.includes(name) ? () => {} : {}, error),
      ]);
      return [undefined, Object.fromEntries(entries)];
    } finally {
      isEvaluating = false;
    }
  }

  function getCopy(node: object, run: () => ReturnType<Body>): Copy {
    const known = copies.get(node);
    if (known !== undefined) return known;
    isEvaluating = true;
    try {
      const names = run()[1];
      const copy = { names, read: readVariables! };
      copies.set(node, copy);
      return copy;
    } finally {
      isEvaluating = false;
    }
  }

  /** `first` is the variable's first value, or the proxy for it. */
  function readVariable(name: string, first: unknown, run: () => ReturnType<Body>): unknown {
    const node = helper!.owner();
    if (node === null && changed.has(name))
      throw new TypeError(
        `The code reads \`${name}\` outside of a service, but each node has its own value of this variable of the answer. Let a route return it, or keep it in the node's state.`,
      );
    if (node === null) return first;
    const { names, read } = getCopy(node, run);
    const value = read()[variables.indexOf(name)];
    return value === names[name] && isObject(value) && isObject(first) ? first : value;
  }

  return {
    cell: { ...cell, transpiled },
    hooks,
    unbox: (other) =>
      unboxVariables(
        other,
        boxed.filter((name) => usesValue(other, cell, name)),
      ),
    evaluate(run, inputs) {
      const first = evaluateFirst(run);
      if (helper === undefined) return first;
      const foreign = collectObjects(inputs, intrinsics);
      const entries = Object.entries(first[1]).filter(([name]) => used.includes(name));
      const proxies = wrapInProxies(Object.fromEntries(entries), {
        helper,
        evaluate: () => getCopy(helper.owner()!, run).names,
        isCommon: (value) => foreign.has(value) || helper.hasIdentity(value),
      });
      const names = { ...first[1], ...proxies };
      for (const name of boxed)
        names[name] = {
          get value() {
            return readVariable(name, proxies[name], run);
          },
        };
      return [first[0], names];
    },
  };
}

function unboxVariables(cell: Prepared, names: readonly string[]): Prepared {
  const { transpiled } = cell;
  if (names.length === 0) return cell;
  const { code, changes } = unboxNames(transpiled.code, names);
  return { ...cell, transpiled: replaceCode(transpiled, code, changes) };
}

/** The built-in objects, and all that these frozen values refer to. */
function collectObjects(values: readonly unknown[], intrinsics: readonly object[]): ReadonlySet<object> {
  const objects = new Set(intrinsics);
  freezeDeeply(values, intrinsics, (value) => {
    objects.add(value);
    return !isProxy(value);
  });
  return objects;
}

const same = Object.freeze((value: unknown) => value);

type Hooked = TopLevel & { readonly transpiled: Transpiled };

const remembered = new WeakMap<Transpiled, Hooked>();

function getHookedCell(transpiled: Transpiled): Hooked {
  const known = remembered.get(transpiled) ?? addHooks(transpiled);
  remembered.set(transpiled, known);
  return known;
}

function addHooks(transpiled: Transpiled): Hooked {
  const topLevel = readTopLevel(transpiled.code);
  const { variables, assignments } = topLevel;
  const additions = [
    { offset: 0, text: `${hooksName}.declare(()=>[${variables.join()}]);` },
    ...assignments.flatMap(({ name, start, end }) => [
      { offset: start, text: ` ${hooksName}.assign("${name}")(` },
      { offset: end, text: ")" },
    ]),
  ].sort((a, b) => a.offset - b.offset);
  return { ...topLevel, transpiled: addCode(transpiled, additions) };
}

function readTopLevel(code: string): TopLevel {
  try {
    return topLevelOf(code);
  } catch {
    return { variables: [], functions: [], objects: [], assignments: [] }; // the engine reports what is wrong with this code
  }
}

/** The names of the cell's values that later cells use. */
const findUsedNames = (later: readonly Prepared[], cell: Prepared): string[] =>
  cell.transpiled.cell.declares
    .map(({ name }) => name)
    .filter((name) => later.some((user) => usesValue(user, cell, name)));

const usesValue = (user: Prepared, definer: Prepared, name: string): boolean =>
  user.transpiled.cell.references.some((use) => use.name === name) &&
  user.findDefiner(name) === definer.transpiled.id;

/** Takes the place of a function or an object that could not be made, and throws the reason at each use. */
function createThrowingPlaceholder(kind: object, error: unknown): object {
  const refuse = () => {
    throw error;
  };
  return new Proxy(kind, { apply: refuse, construct: refuse, get: refuse, has: refuse, ownKeys: refuse });
}

/**
 * A cell whose variables are a node's memory. Later cells get stand-ins for its objects and functions. When a service first uses one,
 * its node evaluates the cell for itself, and uses that copy until it crashes.
 *
 * All other code, such as the handler of a protocol, uses the cell's first evaluation. That one is read-only, because all
 * nodes and all runs share it.
 */
import { type TopLevel, topLevelOf } from "@lightcone/services/compile";
import type { Body } from "./compile.ts";
import { freezeDeeply } from "./freeze.ts";
import type { Prepared } from "./prepare.ts";
import { valuesOf } from "./pristine.ts";
import type { ServicesHelper } from "./services.ts";
import { isStandIn, withStandIns } from "./stand-ins.ts";
import { rewritten, type Transpiled } from "./transpile.ts";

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
  /** Evaluates the cell with `run`, and returns its value and the names for later cells. `inputs` are its imports and the values of earlier cells. */
  evaluate(run: () => ReturnType<Body>, inputs: readonly unknown[]): ReturnType<Body>;
};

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
  const { transpiled, functions, objects } = withHooks(cell.transpiled);
  const used = namesUsedBy(later, cell);
  let readVariables: (() => readonly unknown[]) | null = null;
  let isEvaluated = false;
  const hooks: Hooks = Object.freeze({
    declare: (read) => void (readVariables ??= read),
    assign(name) {
      if (!isEvaluated || helper?.owner()) return same;
      throw new TypeError(
        `The code changes \`${name}\`, a variable at the top of the answer, so all nodes and all runs would share it. Keep this value in the node's state.`,
      );
    },
  } satisfies Hooks);

  function evaluateFirst(run: () => ReturnType<Body>): ReturnType<Body> {
    try {
      const result = run();
      freeze([...valuesOf(result[1]), ...readVariables!()]);
      return result;
    } catch (error) {
      // A cell that begins with `setInterval` or `crypto.randomUUID()` can run only inside a node.
      const hasStandIns = used.every((name) => functions.includes(name) || objects.includes(name));
      if (!helper?.needsNode(error) || !hasStandIns) throw error;
      const entries = used.map((name) => [name, unmade(functions.includes(name) ? () => {} : {}, error)]);
      return [undefined, Object.fromEntries(entries)];
    } finally {
      isEvaluated = true;
    }
  }

  return {
    cell: { ...cell, transpiled },
    hooks,
    evaluate(run, inputs) {
      const first = evaluateFirst(run);
      if (helper === undefined) return first;
      const foreign = objectsIn(inputs, intrinsics);
      const entries = Object.entries(first[1]).filter(([name]) => used.includes(name));
      const standIns = withStandIns(Object.fromEntries(entries), {
        helper,
        evaluate: () => run()[1],
        isCommon: (value) => foreign.has(value) || helper.hasIdentity(value),
      });
      return [first[0], { ...first[1], ...standIns }];
    },
  };
}

/** The built-in objects, and all that these frozen values refer to. */
function objectsIn(values: readonly unknown[], intrinsics: readonly object[]): ReadonlySet<object> {
  const objects = new Set(intrinsics);
  freezeDeeply(values, intrinsics, (value) => {
    objects.add(value);
    return !isStandIn(value);
  });
  return objects;
}

const same = Object.freeze((value: unknown) => value);

type Hooked = Pick<TopLevel, "functions" | "objects"> & { readonly transpiled: Transpiled };

const remembered = new WeakMap<Transpiled, Hooked>();

function withHooks(transpiled: Transpiled): Hooked {
  const known = remembered.get(transpiled) ?? addHooks(transpiled);
  remembered.set(transpiled, known);
  return known;
}

function addHooks(transpiled: Transpiled): Hooked {
  const { code } = transpiled;
  const { variables, functions, objects, assignments } = topLevelIn(code);
  const additions = [
    { offset: 0, text: `${hooksName}.declare(()=>[${variables.join()}]);` },
    ...assignments.flatMap(({ name, start, end }) => [
      { offset: start, text: ` ${hooksName}.assign("${name}")(` },
      { offset: end, text: ")" },
    ]),
  ].sort((a, b) => a.offset - b.offset);
  const pieces = additions.map(
    ({ offset, text }, at) => code.slice(additions[at - 1]?.offset, offset) + text,
  );
  const changes = additions.map(({ offset, text }) => [offset, offset, text.length] as const);
  const withAdditions = pieces.join("") + code.slice(additions.at(-1)!.offset);
  return { transpiled: rewritten(transpiled, withAdditions, changes), functions, objects };
}

function topLevelIn(code: string): TopLevel {
  try {
    return topLevelOf(code);
  } catch {
    return { variables: [], functions: [], objects: [], assignments: [] }; // the engine reports what is wrong with this code
  }
}

/** The names of the cell's values that later cells use. */
function namesUsedBy(later: readonly Prepared[], cell: Prepared): string[] {
  const references = new Set(
    later.flatMap(({ transpiled }) => transpiled.cell.references.map(({ name }) => name)),
  );
  return cell.transpiled.cell.declares
    .filter(({ name, kind }) => kind !== "type" && cell.shares(name) && references.has(name))
    .map(({ name }) => name);
}

/** Takes the place of a function or an object that could not be made, and throws the reason at each use. */
function unmade(kind: object, error: unknown): object {
  const refuse = () => {
    throw error;
  };
  return new Proxy(kind, { apply: refuse, construct: refuse, get: refuse, has: refuse, ownKeys: refuse });
}

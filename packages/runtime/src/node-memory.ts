/**
 * A cell whose variables are a node's memory. Later cells get stand-ins for its functions. When a service first calls one,
 * its node evaluates the cell for itself, and uses that copy until it crashes.
 *
 * All other code, such as the handler of a protocol, uses the cell's first evaluation. That one is read-only, because all
 * nodes and all runs share it.
 */
import { type TopLevel, topLevelOf } from "@lightcone/services/compile";
import type { Body } from "./compile.ts";
import type { Prepared } from "./prepare.ts";
import { apply, valuesOf } from "./pristine.ts";
import type { ServicesHelper } from "./services.ts";
import { rewritten, type Transpiled } from "./transpile.ts";

export type Names = Readonly<Record<string, unknown>>;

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
  /** Evaluates the cell with `run`, and returns its value and the names for later cells. */
  evaluate(run: () => ReturnType<Body>): ReturnType<Body>;
};

type Surroundings = {
  readonly later: readonly Prepared[];
  /** Undefined if the chain has no services. */
  readonly helper: ServicesHelper | undefined;
  freeze(this: void, values: readonly unknown[]): void;
};

export function openNodeMemory(cell: Prepared, { later, helper, freeze }: Surroundings): NodeMemory {
  const { transpiled, functions } = withHooks(cell.transpiled);
  const functionsInUse = functionsUsedBy(later, cell, functions);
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
      if (!helper?.needsNode(error) || functionsInUse === null) throw error;
      const refuse = () => {
        throw error;
      };
      return [undefined, Object.fromEntries(functionsInUse.map((name) => [name, refuse]))];
    } finally {
      isEvaluated = true;
    }
  }

  return {
    cell: { ...cell, transpiled },
    hooks,
    evaluate(run) {
      const first = evaluateFirst(run);
      if (helper === undefined) return first;
      const copies = new WeakMap<object, Names>();
      const ownNames = (): Names => {
        const node = helper.owner();
        if (node === null) return first[1];
        if (!copies.has(node)) copies.set(node, run()[1]);
        return copies.get(node)!;
      };
      return [first[0], withStandIns(first[1], ownNames)];
    },
  };
}

const same = Object.freeze((value: unknown) => value);

type Hooked = { readonly transpiled: Transpiled; readonly functions: readonly string[] };

const remembered = new WeakMap<Transpiled, Hooked>();

function withHooks(transpiled: Transpiled): Hooked {
  const known = remembered.get(transpiled) ?? addHooks(transpiled);
  remembered.set(transpiled, known);
  return known;
}

function addHooks(transpiled: Transpiled): Hooked {
  const { code } = transpiled;
  const { variables, functions, assignments } = topLevelIn(code);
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
  return { transpiled: rewritten(transpiled, withAdditions, changes), functions };
}

function topLevelIn(code: string): TopLevel {
  try {
    return topLevelOf(code);
  } catch {
    return { variables: [], functions: [], assignments: [] }; // the engine reports what is wrong with this code
  }
}

/** The names of the cell that later cells use; null unless all of them are declared as functions. */
function functionsUsedBy(
  later: readonly Prepared[],
  cell: Prepared,
  functions: readonly string[],
): string[] | null {
  const references = new Set(
    later.flatMap(({ transpiled }) => transpiled.cell.references.map(({ name }) => name)),
  );
  const used = cell.transpiled.cell.declares
    .filter(({ name, kind }) => kind !== "type" && cell.shares(name) && references.has(name))
    .map(({ name }) => name);
  return used.every((name) => functions.includes(name)) ? used : null;
}

/** Replaces the functions among these names, also those in a table of routes. `own` gives the running node's names. */
function withStandIns(names: Names, own: () => Names): Names {
  const entries = Object.entries(names).map(([name, value]) => {
    if (typeof value === "function") return [name, standInFor(value, () => own()[name])];
    return [name, isTable(value) ? withStandIns(value, () => own()[name] as Names) : value];
  });
  return Object.fromEntries(entries) as Names;
}

/** Other objects stay as they are, because the library recognizes its protocols and workloads by their identity. */
const isTable = (value: unknown): value is Names =>
  typeof value === "object" &&
  value !== null &&
  Object.entries(value).some(
    ([key, part]) => typeof part === "function" && /^(?:[A-Z]+ \/|start$)/.test(key),
  );

const standInFor = (first: object, own: () => unknown): object =>
  new Proxy(first, {
    apply: (_, self, values: unknown[]) => apply(own() as () => unknown, self, values),
    construct: (_, values: unknown[]) => Reflect.construct(own() as new () => object, values) as object,
  });

/** A chain that imports `lightcone/services` is compiled for the simulator, and gets the simulated globals as local names. */
import { nameSite, readSite } from "@lightcone/base";
import { servicesModule } from "../analysis/index.ts";
import { compile, helperName } from "@lightcone/services/compile";
import type { Exports, Script } from "./library.ts";
import type { Realm } from "./realm/realm.ts";
import { replaceCode, type Transpiled } from "./transpile.ts";

export type Bindings = ReadonlyMap<string, unknown>;

type Modules = {
  readonly entryPoints: Readonly<Record<string, Exports>>;
  readonly scripts: Readonly<Record<string, Script>>;
};

export const findImportedModules = (cells: readonly Transpiled[]): Set<string> =>
  new Set(cells.flatMap(({ cell }) => cell.imports.map(({ module }) => module)));

/** The names for the code of these cells; null unless one of them imports the services, directly or through a course's module. */
export function createServiceBindings(
  cells: readonly Transpiled[],
  { entryPoints, scripts }: Modules,
): Bindings | null {
  if (!Object.hasOwn(entryPoints, servicesModule)) return null;
  const imported = findImportedModules(cells);
  for (const name of imported)
    if (Object.hasOwn(scripts, name))
      for (const [, needed] of String(scripts[name]).matchAll(/\brequire\("([^"]+)"\)/g))
        imported.add(needed!);
  if (!imported.has(servicesModule)) return null;
  const { compiled, ...globals } = entryPoints[servicesModule]!["web"] as Exports;
  return new Map([...Object.entries(globals), [helperName, compiled]]);
}

/** The functions of the services that the runtime itself calls. */
export type ServicesHelper = {
  listenToCaught(listener: (error: unknown) => void): void;
  /** The running node, as an object that is new after each restart; null outside of services. */
  owner(): object | null;
  needsNode(error: unknown): boolean;
  /** Lets services change a proxy. `source` gives the running node's object. */
  addProxy(proxy: object, source: () => object): void;
  /** Whether the library recognizes this object by its identity, as it does a protocol. */
  hasIdentity(value: object): boolean;
};

export const getServicesHelper = (bindings: Bindings | null) =>
  bindings?.get(helperName) as ServicesHelper | undefined;

const rememberedCells = new WeakMap<Transpiled, Transpiled>();
const rememberedAnswers = new WeakMap<Transpiled, Transpiled>();

/** The same cell, with code that needs the bindings. */
export function compileForServices(transpiled: Transpiled, isAnswer: boolean): Transpiled {
  const remembered = isAnswer ? rememberedAnswers : rememberedCells;
  const known = remembered.get(transpiled) ?? compileUncached(transpiled, isAnswer);
  remembered.set(transpiled, known);
  return known;
}

function compileUncached(transpiled: Transpiled, isAnswer: boolean): Transpiled {
  const siteOf = (line: number) => nameSite(transpiled.id, line);
  const { code, changes } = compile(transpiled.code, { siteOf, isShared: true, isAnswer });
  return replaceCode(transpiled, code, changes);
}

const rememberedScripts = new WeakMap<Script, string>();

/** A course's module, compiled like a cell. It is bundled, so it has no lines of its own. */
export function compileScriptForServices(script: Script, bindings: Bindings, realm: Realm): Script {
  const code =
    rememberedScripts.get(script) ??
    compile(`return (${String(script)})`, { siteOf: () => null, isShared: true }).code;
  rememberedScripts.set(script, code);
  const compiled = new realm.Function(...bindings.keys(), code)(...bindings.values()) as Script;
  return (module, require) => compiled(module, require, bindings.get("Date"));
}

/** The cell and the line that a mistake of a service names. Its stack may have no frame of a cell. */
export function getErrorSite(error: unknown): { readonly cell: string; readonly line: number } | null {
  const site: unknown = Object.getOwnPropertyDescriptor(Object(error), "site")?.value;
  return typeof site === "string" ? readSite(site) : null;
}

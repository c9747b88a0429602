import { mayImport } from "@lightcone/cells/module-names";
import type { RunRequest } from "@lightcone/cells/runtime";

/** The code of a `Script` of the runtime, and the scripts and the modules of Lightcone that it imports. */
export type ModuleScript = { readonly code: string; readonly needs: readonly string[] };

/** A course's own modules, ready to run. */
export type CourseModules = {
  /** The modules and the code that they share, by name. */
  readonly scripts: ReadonlyMap<string, ModuleScript>;
  /** The paths of the third-party files in each script, by its name. */
  readonly packageFiles: ReadonlyMap<string, readonly string[]>;
};

/** A request with the scripts that its cells need. They are part of it, so a result is remembered only for the same scripts. */
export type FullRequest = RunRequest & { readonly scripts?: Readonly<Record<string, ModuleScript>> };

/** Adds the course's modules that a chain may import, directly or not. A request that imports none stays the same. */
export function withModules(request: RunRequest, modules: CourseModules | undefined): FullRequest {
  const all = [...(modules?.scripts ?? [])];
  const names = new Set(all.map(([name]) => name).filter((name) => mayUse(request, name)));
  for (const name of names) modules?.scripts.get(name)?.needs.forEach((need) => names.add(need));
  return names.size === 0
    ? request
    : { ...request, scripts: Object.fromEntries(all.filter(([name]) => names.has(name))) };
}

/** Whether the cells or the scripts of a request may import a module. */
export const mayUse = ({ chain, scripts = {} }: FullRequest, module: string): boolean =>
  chain.some(({ source }) => mayImport(source, module)) ||
  Object.values(scripts).some(({ needs }) => needs.includes(module));

export const importsAny = (source: string, modules: readonly string[] = []): boolean =>
  modules.some((name) => mayImport(source, name));

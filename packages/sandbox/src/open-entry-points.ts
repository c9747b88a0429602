import { type Exports, isCourseModule, type Script } from "@lightcone/cells/runtime";
import type { EntryPointCode } from "./messages.ts";

type EntryPointScript = (module: { exports: Exports }, require: (name: string) => Exports) => void;

/** The entry points that are part of this worker's program; see `programOf` in `frame.ts`. */
declare const LIGHTCONE_ENTRY_POINTS: Readonly<Record<string, EntryPointScript>>;

/** The modules of this worker, by name. */
const modules: Record<string, Exports> = {};

/**
 * Evaluates the entry points in the worker's program. They import shared modules from `core`, which belongs to the worker, so
 * these exist only once. Questions add their entry points to the result, so it must not be frozen.
 */
export function openEntryPoints(core: Readonly<Record<string, Exports>>): Record<string, Exports> {
  Object.assign(modules, core);
  for (const [name, script] of Object.entries(LIGHTCONE_ENTRY_POINTS))
    if (!isCourseModule(name)) modules[name] = open(script);
  return modules;
}

/** Evaluates the entry points that the worker does not have yet. While they load, they see only the globals of cells. */
export function addEntryPoints(entryPoints: readonly EntryPointCode[] = []): void {
  for (const { name, code } of entryPoints)
    modules[name] ??= open(new Function(`return (${code});`)() as EntryPointScript);
}

function open(script: EntryPointScript): Exports {
  const module = { exports: {} };
  script(module, exportsOf);
  return module.exports;
}

function exportsOf(name: string): Exports {
  const found = modules[name];
  if (found === undefined)
    throw new Error(
      `A module imports "${name}", which is not in the worker's core: add it there or bundle it.`,
    );
  return found;
}

/** The course's own modules in the worker's program. The runtime evaluates them for each run. */
export const courseScripts = (): Record<string, Script> =>
  Object.fromEntries(Object.entries(LIGHTCONE_ENTRY_POINTS).filter(([name]) => isCourseModule(name)));

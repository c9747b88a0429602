import { type Exports, isCourseModule, type Script } from "@lightcone/runtime";

type EntryPointScript = (module: { exports: Exports }, require: (name: string) => Exports) => void;

/** The entry points that are part of this worker's program; see `programOf` in `frame.ts`. */
declare const LIGHTCONE_ENTRY_POINTS: Readonly<Record<string, EntryPointScript>>;

/**
 * Evaluates the entry points in the worker's program. They import shared modules from `core`, which belongs to the worker, so
 * these exist only once.
 */
export function openEntryPoints(core: Readonly<Record<string, Exports>>): Record<string, Exports> {
  const require = (name: string): Exports => {
    const found = core[name];
    if (found === undefined)
      throw new Error(
        `A module imports "${name}", which is not in the worker's core: add it there or bundle it.`,
      );
    return found;
  };
  const open = (script: EntryPointScript): Exports => {
    const module = { exports: {} };
    script(module, require);
    return module.exports;
  };
  const opened = Object.entries(LIGHTCONE_ENTRY_POINTS)
    .filter(([name]) => !isCourseModule(name))
    .map(([name, script]) => [name, open(script)]);
  return { ...core, ...Object.fromEntries(opened) };
}

/** The course's own modules in the worker's program. The runtime evaluates them for each run. */
export const courseScripts = (): Record<string, Script> =>
  Object.fromEntries(Object.entries(LIGHTCONE_ENTRY_POINTS).filter(([name]) => isCourseModule(name)));

import { openStanding, type Host, type Library, type Standing } from "@lightcone/runtime";
import type { FullRequest } from "../modules/with-modules.ts";
import { doorsFor, withScripts } from "./load-doors.ts";

/**
 * Gives the host for each chain of a thread. The realm stays prepared between chains: preparing it changes `Object.prototype`, and
 * V8 then discards its optimized code, which makes the answers to an exercise take half as long again. No value of a cell is kept.
 */
export function openHost(library: Library): (request: FullRequest) => Promise<Host> {
  const loaded = new Set<string>();
  let standing: Standing | undefined;
  return async (request) => {
    standing?.prepared.restore(); // undoes whatever a promise of the earlier chain has done
    const doors = doorsFor(library, request);
    if (standing === undefined || doors.some((name) => !loaded.has(name))) {
      standing?.prepared.remove(); // loading may need the globals that cells do not have
      await library.load?.(doors);
      for (const name of doors) loaded.add(name);
      standing = openStanding(library, globalThis, { keepsValues: false });
    }
    return { library: withScripts(library, request), realm: globalThis, standing };
  };
}

import { openWarmRealm, type Host, type Library, type WarmRealm } from "@lightcone/cells/runtime";
import type { FullRequest } from "./with-modules.ts";
import { entryPointsFor, withScripts } from "./load-entry-points.ts";

/**
 * Gives the host for each chain of a thread. The realm stays prepared between chains: preparing it changes `Object.prototype`, and
 * V8 then discards its optimized code, which makes the answers to an exercise take half as long again. No value of a cell is kept.
 */
export function openHost(library: Library): (request: FullRequest) => Promise<Host> {
  const loaded = new Set<string>();
  let warmRealm: WarmRealm | undefined;
  return async (request) => {
    warmRealm?.prepared.restore(); // undoes whatever a promise of the earlier chain has done
    const entryPoints = entryPointsFor(library, request);
    if (warmRealm === undefined || entryPoints.some((name) => !loaded.has(name))) {
      warmRealm?.prepared.remove(); // loading may need the globals that cells do not have
      await library.load?.(entryPoints);
      for (const name of entryPoints) loaded.add(name);
      warmRealm = openWarmRealm(library, globalThis, { keepsValues: false });
    }
    return { library: withScripts(library, request), realm: globalThis, warmRealm };
  };
}

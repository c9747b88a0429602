import { runInThisContext } from "node:vm";
import { opponentModule } from "@lightcone/cells/module-names";
import type { Library, Script } from "@lightcone/cells/runtime";
import { mayUse, type FullRequest } from "./with-modules.ts";

/** The modules of the library whose names occur in a request. A thread loads only these, so that it starts quickly. */
export const entryPointsFor = (
  { names = [], namesForTests = [] }: Library,
  request: FullRequest,
): readonly string[] => [
  ...[...names, ...namesForTests].filter((name) => mayUse(request, name)),
  // The only questions outside a page are those about games.
  ...(request.ask ? [opponentModule] : []),
];

/** Loads the modules for a request. Returns the library with the course's own modules. */
export async function loadEntryPoints(library: Library, request: FullRequest): Promise<Library> {
  await library.load?.(entryPointsFor(library, request));
  return withScripts(library, request);
}

/** The library with the course's own modules. */
export function withScripts(library: Library, request: FullRequest): Library {
  if (request.scripts === undefined) return library;
  const scripts = Object.entries(request.scripts).map(
    ([name, { code }]) => [name, runInThisContext(`(${code})`, name) as Script] as const,
  );
  return { ...library, scripts: Object.fromEntries(scripts) };
}

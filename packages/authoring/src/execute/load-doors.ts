import { runInThisContext } from "node:vm";
import type { Library, Script } from "@lightcone/runtime";
import { mayUse, type FullRequest } from "../modules/with-modules.ts";

/**
 * The library for a request, with the course's own modules. Loads only those modules of the library whose names occur in the
 * request, so that a thread starts quickly.
 */
export async function loadDoors(library: Library, request: FullRequest): Promise<Library> {
  await library.load?.((library.names ?? []).filter((name) => mayUse(request, name)));
  if (request.scripts === undefined) return library;
  const scripts = Object.entries(request.scripts).map(
    ([name, { code }]) => [name, runInThisContext(`(${code})`, name) as Script] as const,
  );
  return { ...library, scripts: Object.fromEntries(scripts) };
}

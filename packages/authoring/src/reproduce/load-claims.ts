import { pathToFileURL } from "node:url";
import type { Claim, Row } from "@lightcone/protocols/claim";
import { claimModules } from "../course/course-files.ts";
import { compileModule } from "../built/compile-module.ts";
import type { Locate } from "../course/locate.ts";

/** The claims of a course, and the addresses of the modules that export them. */
export type Claims = { readonly modules: readonly string[]; readonly claims: readonly Claim[] };

/**
 * Loads the claims of the course in a folder: first those in its `claims.ts`, then those in the folders of lessons.
 * Returns an error message if a module does not load, if a claim has no figures, or if two claims have the same id.
 */
export async function loadClaims(course: string, locate: Locate): Promise<Claims | string> {
  const modules: string[] = [];
  for (const path of claimModules(course)) {
    try {
      const module = pathToFileURL(compileModule(locate(path), {})).href;
      if ((await claimsOf([module])).some((claim) => typeof claim?.id !== "string"))
        return `${path} must export \`claims\`, a list of claims.`;
      modules.push(module);
    } catch (error) {
      return `${path} cannot be loaded. Correct this error: ${String(error)}`;
    }
  }
  const claims = await claimsOf(modules);
  const empty = claims.find((claim) => !hasFigures(claim));
  if (empty)
    return `The claim "${empty.id}" has nothing to compare: give it \`published\` rows, each with at least one figure.`;
  const twice = claims.find(({ id }, place) => claims.findIndex((other) => other.id === id) < place);
  return twice ? `Two claims have the id "${twice.id}": rename one of them.` : { modules, claims };
}

const hasFigures = ({ published }: Claim): boolean =>
  Array.isArray(published) &&
  published.length > 0 &&
  published.every((row: Row) => Object.keys(row.figures ?? {}).length > 0);

/** The claims that these modules export, in the order of the modules. */
export async function claimsOf(modules: readonly string[]): Promise<Claim[]> {
  const loaded = await Promise.all(
    modules.map((module) => import(module) as Promise<{ readonly claims: readonly Claim[] }>),
  );
  return loaded.flatMap(({ claims }) => claims);
}

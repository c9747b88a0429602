import { projectNeeds } from "@lightcone/notebook/module-names";
import { packageOf } from "../types/import-advice.ts";
import type { CourseModules } from "../execute/with-modules.ts";
import type { ModuleSources } from "./module-sources.ts";
import { noticesOf, requirementOf, type Notice } from "./packages.ts";

/** Everything that the site needs of a course's modules. */
export type SiteModules = {
  readonly entries: readonly {
    readonly name: string;
    readonly code: string;
    /** The scripts and the modules of Lightcone that the code imports. */
    readonly imports: readonly string[];
    /** Null for code that modules share, which cells cannot import. */
    readonly sources: Pick<ModuleSources, "files" | "needs" | "exports"> | null;
  }[];
  readonly notices: readonly Notice[];
};

/** `folder` is that of the modules. */
export function siteModules(
  bundled: CourseModules,
  typed: ReadonlyMap<string, ModuleSources>,
  folder: string,
): SiteModules {
  const entries = [...bundled.scripts].map(([name, { code, needs: imports }]) => {
    const sources = typed.get(name);
    if (sources === undefined) return { name, code, imports, sources: null };
    const files = {
      ...sources.files,
      [projectNeeds + name]: JSON.stringify(needsOfProject(sources, folder)),
    };
    return { name, code, imports, sources: { files, needs: sources.needs, exports: sources.exports } };
  });
  return {
    entries,
    notices: noticesOf([bundled, ...typed.values()].flatMap(({ packageFiles }) => packageFiles)),
  };
}

/** The packages that a downloaded project installs for a module, and the imports that it must declare. */
function needsOfProject({ packages }: ModuleSources, folder: string) {
  const dependencies = packages
    .map(({ specifier }) => packageOf(specifier))
    .flatMap((name) => [name, `@types/${name.replace(/^@(.*)\//, "$1__")}`])
    .map((name) => [name, requirementOf(name, folder)] as const)
    .filter(([, requirement]) => requirement !== null);
  const untyped = packages.filter(({ hasTypes }) => !hasTypes).map(({ specifier }) => specifier);
  return { dependencies: Object.fromEntries(dependencies), untyped };
}

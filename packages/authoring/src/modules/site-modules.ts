import { projectNeeds } from "@lightcone/cells/module-names";
import { packageOf } from "../types/import-advice.ts";
import type { CourseModules } from "../execute/with-modules.ts";
import type { ModuleSources } from "./module-sources.ts";
import { noticesOf, requirementOf, type Notice } from "./packages.ts";

/** Everything that a site can need of a course's modules. It publishes only those that its pages import. */
export type SiteModules = {
  readonly entries: readonly {
    readonly name: string;
    readonly code: string;
    /** The scripts and the modules of Lightcone that the code imports. */
    readonly imports: readonly string[];
    /** Null for code that modules share, which cells cannot import. */
    readonly sources: Pick<ModuleSources, "files" | "modules" | "needs" | "exports"> | null;
    /** The licenses of the packages in its code and its sources. */
    readonly notices: readonly Notice[];
  }[];
};

/** `folder` is that of the modules. */
export function siteModules(
  bundled: CourseModules,
  typed: ReadonlyMap<string, ModuleSources>,
  folder: string,
): SiteModules {
  const entries = [...bundled.scripts].map(([name, { code, needs: imports }]) => {
    const sources = typed.get(name);
    const notices = noticesOf([...bundled.packageFiles.get(name)!, ...(sources?.packageFiles ?? [])]);
    if (sources === undefined) return { name, code, imports, notices, sources: null };
    const { modules, needs, exports } = sources;
    const files = {
      ...sources.files,
      [projectNeeds + name]: JSON.stringify(needsOfProject(sources, folder)),
    };
    return {
      name,
      code,
      imports,
      notices,
      sources: { files, modules, needs, exports },
    };
  });
  return { entries };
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

import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";

/**
 * The tarball or git address from which the package in a folder was installed; undefined for a registry. The project around the
 * package names it, and npx writes such a project, too.
 */
export function sourceOf(installed: string): string | undefined {
  const project = resolve(installed, "../..").replace(/[\\/]node_modules[\\/]\.pnpm[\\/].*/, "");
  try {
    const { dependencies, devDependencies } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));
    const { lightcone = "" } = { ...devDependencies, ...dependencies };
    if (lightcone.startsWith("file:")) return `file:${resolve(project, lightcone.slice("file:".length))}`;
    return lightcone.includes("/") ? lightcone : undefined;
  } catch {
    return undefined; // a global installation has no project
  }
}

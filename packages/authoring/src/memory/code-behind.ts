import { readFileSync } from "node:fs";
import { mayUse, type FullRequest } from "../modules/with-modules.ts";

/** The modules that run every cell, and the library of the cells. */
const always = ["thread", "parts", "course/library"];
const packages = "node_modules/";

/** The modules that the result of a chain of cells depends on: those that run it, and those whose names it contains. */
export function codeBehindCells(request: FullRequest, modules: readonly string[]): string[] {
  const doors = modules.filter((module) => {
    const name = module.slice(packages.length).replace(/\/index$/, "");
    return module.startsWith(packages) && mayUse(request, name);
  });
  return [...always, ...doors];
}

/** The modules that a claim depends on: those that contain its id, and the one that judges claims. */
export function codeBehindClaim(id: string, modules: readonly string[]): string[] {
  const about = modules.filter((module) => /[\\/]claims?\.ts$/.test(module));
  const naming = about.filter((path) => readFileSync(path, "utf8").includes(`"${id}"`));
  const judging = about.filter((path) => path.endsWith("claim.ts"));
  return naming.length > 0 ? [...judging, ...naming] : modules.filter((module) => module.endsWith("/claims"));
}

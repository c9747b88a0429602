// @ts-check
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { findCourse } from "../course-files.mjs";
import { currentCopy } from "./copy.mjs";
import { placeOf, planCopy } from "./plan.mjs";

const here = fileURLToPath(new URL(".", import.meta.url));
/** The cache is inside `node_modules`, so that the copy finds its third-party packages. */
const cache = fileURLToPath(new URL("../../../../node_modules/.cache/lightcone/course", import.meta.url));
const answers = join(cache, "../results");

/**
 * Loads the command from a compiled copy, because Node 20 cannot run TypeScript. If no copy can be made, the sources run, which takes
 * some seconds longer.
 *
 * @param {"cli" | "lightcone"} name The module with the command `course` or `lightcone`.
 * @returns {Promise<typeof import("../../../cli/src/main.ts").main>} Runs the command and returns its exit status.
 */
export async function loadCommand(name = "cli") {
  const copy = await findCopy(process.cwd());
  if (copy === null) {
    const { register } = await import("tsx/esm/api");
    register();
    return (await (name === "cli" ? import("../../../cli/src/cli.ts") : import("../../../cli/src/main.ts"))).main;
  }
  /** @type {typeof import("../../../cli/src/main.ts")} */
  const { main } = await import(pathToFileURL(join(copy.folder, `${name}.mjs`)).href);
  const { openCache } = await import(pathToFileURL(join(copy.folder, "cache.mjs")).href);
  return (args, surroundings) =>
    main(args, { locate: copy.locate, cache: openCache(answers, copy.folder), ...surroundings });
}

/**
 * The current copy for the course around a folder, and a function that gives the compiled file for each module of the course.
 *
 * @param {string} from
 * @returns {Promise<{ folder: string, locate: (module: string) => string } | null>}
 */
export async function findCopy(from) {
  const course = findCourse(from) ?? findCourse(here);
  const plan = planCopy(course);
  const folder = plan && (await currentCopy(plan, cache));
  if (folder === null) return null;
  return {
    folder,
    locate(module) {
      const compiled = course === null ? module : `${join(folder, placeOf(module, course))}.mjs`;
      return existsSync(compiled) ? compiled : module;
    },
  };
}

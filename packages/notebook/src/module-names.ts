/**
 * The modules of the course have two names in cells: `lightcone/simulation`, as in the package that everybody can install, and the older
 * `@lightcone/simulation`, as in this repository.
 */
import { homesNeededBy } from "./root-module.ts";

/** The name of a module in this repository, given either of its names. */
export const moduleName = (written: string): string => written.replace(/^lightcone\//, "@lightcone/");

/** Whether a source contains either name of a module, or imports one of its names from the root, so that it may need it. */
export const mayImport = (source: string, module: string): boolean =>
  [source, ...homesNeededBy(source)].some((text) => text.includes(module.replace(/^@/, "")));

/** Whether two sources differ at most in the names of modules. */
export const isSameCode = (one: string, other: string): boolean =>
  one === other || withOldNames(one) === withOldNames(other);

/** The source with the older name of each module. */
export const withOldNames = (source: string): string => source.replace(/(["'])lightcone\//g, "$1@lightcone/");

/** The name that new code uses for a module. */
export const publicName = (module: string): string => module.replace(/^@lightcone\//, "lightcone/");

export const servicesModule = "@lightcone/services";

/** The opponent of games. Only the test of an exercise can import it, to judge a scene. */
export const opponentModule = "@lightcone/diagrams/opponent";

/** The names of a course's own modules begin with this: `modules/ring.ts` is `course/ring`. */
export const coursePrefix = "course/";

export const isCourseModule = (module: string): boolean => module.startsWith(coursePrefix);

/** Among the sources that a page loads: the folder of a course's own files. */
export const courseSources = "node_modules/course/src/";

/** Among these sources: the folder with the types of third-party packages. */
export const packageTypes = "node_modules/.types/";

/** Among these sources: the folder that lists the packages of each module, for downloaded projects. */
export const projectNeeds = "project/";

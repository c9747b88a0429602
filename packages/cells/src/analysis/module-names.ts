/** The names by which cells import modules, such as `lightcone/simulation` and `course/ring`. */
import { findNeededSourceModules } from "./root-module.ts";

/** Whether a source contains the name of a module, or imports one of its names from the root, so that it may need it. */
export const mayImport = (source: string, module: string): boolean =>
  [source, ...findNeededSourceModules(source)].some((text) => text.includes(module));

export const servicesModule = "lightcone/services";

/** The opponent of games. Only the test of an exercise can import it, to judge a scene. The stored hashes of tests contain this name. */
export const opponentModule = "lightcone/diagrams/opponent";

const otherWorkspaceNames: Readonly<Record<string, string>> = {
  [opponentModule]: "@lightcone/games",
  "lightcone/matrix": "@lightcone/protocols/matrix",
};

/** The name in this repository of a module that cells import as `lightcone/NAME`. */
export const toWorkspaceName = (module: string): string => otherWorkspaceNames[module] ?? `@${module}`;

/** The names of a course's own modules begin with this: `modules/ring.ts` is `course/ring`. */
export const coursePrefix = "course/";

export const isCourseModule = (module: string): boolean => module.startsWith(coursePrefix);

/** Among the sources that a page loads: the folder of a course's own files. */
export const courseSources = "node_modules/course/src/";

/** Among these sources: the folder with the types of third-party packages. */
export const packageTypes = "node_modules/.types/";

/** Among these sources: the folder that lists the packages of each module, for downloaded projects. */
export const projectNeeds = "project/";

import { createRequire } from "node:module";

/** The name in this repository of a module that cells import as `lightcone/NAME`. */
export const workspaceName = (module: string): string => `@${module}`;

/** The path of the source of a module for cells. */
export const locateModule = (module: string): string =>
  createRequire(import.meta.url).resolve(workspaceName(module));

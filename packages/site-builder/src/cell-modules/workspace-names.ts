import { createRequire } from "node:module";

/** The page sends this module to the sandbox for a search. Cells cannot import it, so the editor needs no sources. */
export const opponent = "lightcone/diagrams/opponent";

/** The name in this repository of a module that cells import as `lightcone/NAME`. */
export const workspaceName = (module: string): string =>
  module === opponent ? "@lightcone/opponent" : `@${module}`;

/** The path of the source of a module for cells. */
export const locateModule = (module: string): string =>
  createRequire(import.meta.url).resolve(workspaceName(module));

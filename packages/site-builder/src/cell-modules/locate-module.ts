import { createRequire } from "node:module";
import { toWorkspaceName } from "@lightcone/cells/module-names";

/** The path of the source of a module for cells. */
export const locateModule = (module: string): string =>
  createRequire(import.meta.url).resolve(toWorkspaceName(module));

/** The files of the running build, and the settings of its engine. Every command loads this module. */
export { builtFile, builtModule, isBuilt } from "./built.ts";
export { optimizeLater, tuneEngineFor } from "./optimize-later.ts";

/** Builds the files below `generated/` from the sources of this repository. */
export { buildServiceWorker } from "../offline/build-worker.ts";
export { buildModules } from "./build-modules.ts";
export { buildSandbox } from "./build-sandbox.ts";
export { moduleFiles, readStandardModules, writeModuleFiles } from "./course-modules.ts";

/** The entry point `lightcone/node`: explorations and sweeps on all cores, services from files, and a file of failing seeds. */
export { exploreOverCores, type ExploreOverCores } from "./explore-over-cores.ts";
export type { ExplorationExport } from "./load-exploration.ts";
export { sweepOverCores, type OverCores, type SweepExport } from "./sweep-over-cores.ts";
export { loadService, type LoadServiceOptions } from "./services/load.ts";
export { seedFile } from "./seed-file.ts";

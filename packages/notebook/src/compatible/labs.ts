/** The released names of `lightcone/notebook/labs`. This list is frozen: only its paths may change. */
export { type FileProblem, filesNeededBy } from "../labs/link-files.ts";
export { type OwnFiles, readOwnFiles } from "../labs/own-files.ts";
export { readModule } from "../labs/read-module.ts";
export { stageRequest, type StageRequest } from "../labs/stage-request.ts";

/** Entry point for labs: it turns an answer and the files of a lab, which are ordinary modules, into a chain of cells. */
export { collectFiles, type FileProblem } from "./link-files.ts";
export { createTestCells, outlineTests, type OutlinedTests } from "./outlined-tests.ts";
export { readOwnFiles, type OwnFiles } from "./own-files.ts";
export { readModule } from "./read-module.ts";
export { createStageRequest, type StageRequest } from "./stage-request.ts";

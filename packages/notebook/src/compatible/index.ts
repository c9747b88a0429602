/** The released names of `lightcone/notebook`. This list is frozen: only its paths may change. */
export { forbiddenImport } from "../allowed-imports.ts";
export {
  answerNotebook,
  answerRequest,
  type AnswerRequest,
  type ExerciseTest,
  judgingPlan,
  type JudgingPlan,
  type PublishedCode,
} from "../answer-request.ts";
export type { Declaration } from "../declarations.ts";
export type { NotebookCell } from "../definitions.ts";
export { exerciseOfTest } from "../exercises/environment.ts";
export type { Import, ImportedName } from "../imports.ts";
export { type Input, inputCell, inputId, inputNameOf, type InputValue } from "../inputs.ts";
export { declareGlobals, moduleText } from "../modules.ts";
export type { Kind, Meaning } from "../names.ts";
export { notebook, type Notebook } from "../notebook.ts";
export { type Cell, parseCell, type ParsedCell } from "../parse-cell.ts";
export type { CellText } from "../private-names.ts";
export type { NotebookProblem } from "../problems.ts";
export type { Reference } from "../references.ts";
export type { NotebookRemark } from "../remarks.ts";
export type { CellProblem } from "../rules.ts";
export type { Position } from "../syntax.ts";
export { usedEdits } from "../used-edits.ts";
export { servicesModule } from "../module-names.ts";
export { declareWebNames, usesServices, webNames } from "../web-names.ts";
export { wrapOutput, type Wrapper } from "../wrap-output.ts";

export { parseCell, rememberParsed, type Cell, type ParsedCell } from "./parse-cell.ts";
export { codeOnly, withoutComments } from "./blanked.ts";
export { essenceOf, isSameProgram } from "./essence.ts";
export { forbiddenImport } from "./allowed-imports.ts";
export { exerciseOfTest } from "./exercises/environment.ts";
export type { Declaration } from "./declarations.ts";
export type { Import, ImportedName } from "./imports.ts";
export type { Kind, Meaning } from "./names.ts";
export type { Reference } from "./references.ts";
export type { CellProblem } from "./rules.ts";
export type { Position } from "./syntax.ts";
export { notebook, type Notebook } from "./notebook.ts";
export { findRenameConflict } from "./rename-conflict.ts";
export { usedEdits } from "./used-edits.ts";
export type { NotebookCell } from "./definitions.ts";
export type { CellText } from "./private-names.ts";
export type { NotebookProblem } from "./problems.ts";
export type { NotebookRemark } from "./remarks.ts";
export { type Wrapper, wrapOutput } from "./wrap-output.ts";
export { servicesModule } from "./module-names.ts";
export { declareWebNames, usesServices, webNames } from "./web-names.ts";
export { declareGlobals, moduleText } from "./modules.ts";
export { inputCell, inputId, inputNameOf, type Input, type InputValue } from "./inputs.ts";
export {
  answerNotebook,
  answerRequest,
  judgingPlan,
  type AnswerRequest,
  type ExerciseTest,
  type JudgingPlan,
  type PublishedCode,
} from "./answer-request.ts";

export { Notebook, type NotebookProps } from "./notebook/notebook.tsx";
export type { ExerciseData, Lesson, QuestionData, Urls } from "./session/lesson.ts";
export { Cell, type CellProps } from "./cell/cell.tsx";
export { SharedFold } from "./cell/shared-fold.tsx";
export { CutEdits } from "./saved-work/cut-edits.tsx";
export { Exercise, type ExerciseProps } from "./exercise/exercise.tsx";
export { Drill } from "./drill/drill.tsx";
export type { DrillData } from "./drill/use-drill.ts";
export { readDrillResult } from "@lightcone/diagrams/drill";
export { LessonProgress, SectionProgress, useSolved } from "./exercise/progress.tsx";
export { Quiz, Quiz as Predict } from "./exercise/quiz.tsx";
export {
  Choice,
  ChoiceButtons,
  Editors,
  type InputProps,
  SeedStepper,
  Slider,
  Toggle,
} from "./inputs/inputs.tsx";
export { ShownView, type ShownViewProps } from "./diagram/shown/shown-view.tsx";
export {
  Experiment,
  Figure,
  Finding,
  Misconception,
  Needs,
  type Needed,
  Objectives,
  Question,
  Sidenote,
  Table,
  Takeaways,
} from "./grammar/boxes.tsx";
export { Cards } from "./grammar/cards.tsx";
export { Claim, claimAnchor, ClaimCards, ClaimChecks, howChecked } from "./grammar/claims.tsx";
export { Cite, type CiteProps, References, WorkEntry } from "./grammar/references.tsx";
export { definitionAnchor, Definitions, Term } from "./grammar/terms.tsx";
export { PresentButton, Slides } from "./present/opener.tsx";
export { Shortcuts } from "./shortcuts/shortcuts.tsx";
export { areSingleKeysOn, isTyping } from "./shortcuts/single-keys.ts";
export type { CellResult } from "./result.ts";

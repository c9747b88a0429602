/** A lesson as its page has it: cells, inputs, exercises and questions. */
import type { Probe } from "@lightcone/base";
import type { Translation } from "@lightcone/base";
import type { LessonCell, LessonExercise, LessonInput, LessonQuestion } from "@lightcone/mdx";
import { parseTestId, toTestId } from "@lightcone/cells/exercises";
import type { FormerLesson } from "./saved-work/former-work.ts";

export type Lesson = {
  readonly slug: string;
  readonly cells: readonly LessonCell[];
  readonly inputs?: readonly LessonInput[];
  readonly exercises?: readonly ExerciseData[];
  readonly questions?: readonly QuestionData[];
  readonly drills?: readonly { readonly id: string }[];
  /**
   * For each cell and exercise, the ids that run before it. Without them, the page must load the parser before it knows which
   * outputs a change affects.
   */
  readonly ancestors?: Readonly<Record<string, readonly string[]>>;
  /** Whether all cells as written parse and have no conflict of names. If so, `ancestors` is enough to run them. */
  readonly fitsTogether?: boolean;
  /** The ids of the cells whose recording has no output: they only define names. */
  readonly silentCells?: readonly string[];
  /** The name and the height of each cell and exercise in another site, in the order of the text. */
  readonly embeds?: readonly EmbedData[];
  /** The lessons that had parts of this one under another slug. Their saved work is found there. */
  readonly formerLessons?: readonly FormerLesson[] | undefined;
  /** For its slug and its former ones: the cells that other lessons have taken over. Their edits are shown there. */
  readonly movedCells?: Readonly<Record<string, readonly string[]>>;
  /** For a cell that an earlier release had, the cell that has replaced it. That cell has its anchor, and the marks of its games. */
  readonly replacedCells?: Readonly<Record<string, string>>;
  /** The address of the `RepairHelp` for each second round that has some, by the cell of its game. */
  readonly repairHelp?: Readonly<Record<string, string>>;
  /** The version of Lightcone, as receipts name it. */
  readonly packages?: Readonly<Record<string, string>>;
  /** The messages, for code outside React. */
  readonly translation?: Translation | undefined;
  /** The title of the course, for receipts. */
  readonly course?: string;
};

/** `height` is an estimate in CSS pixels, for sites that ignore the reports of the embed. */
export type EmbedData = { readonly id: string; readonly title: string; readonly height: number };

/** What "Stuck?" offers in a second round. */
export type RepairHelp = Pick<ExerciseData, "hintsHtml">;

/** The attributes that mark the language of an element. */
export type LanguageMark = { readonly lang?: string; readonly dir?: "ltr" | "rtl" };

/** The addresses of what cells load on demand. */
export type Urls = {
  /** The sandbox document. */
  readonly sandbox: string;
  /** The index of the entry points that cells may import; see `entry-points/entry-points.ts`. */
  readonly entryPoints: string;
  /** The outputs of the cells with `record=choices`, as a list of `{ inputs, result }`. */
  readonly choices?: string | undefined;
};

/** `lang` is present if Lightcone has written the text. */
type RuleText = { readonly text: string; readonly lang?: string | undefined };

/** An exercise. Fields that end in `Html` come from the repository's own Markdown and code, so they are trusted. */
export type ExerciseData = Pick<
  LessonExercise,
  | "id"
  | "title"
  | "titleHtml"
  | "seed"
  | "budget"
  | "imports"
  | "forbids"
  | "usedBy"
  | "position"
  | "baseline"
> & {
  readonly start: string;
  readonly test: string;
  /** The id of the cell that runs the current answer, and whose checks judge it. */
  readonly scene?: string;
  /** The sentences of that scene's limits and checks. */
  readonly rules?: { readonly limits: readonly RuleText[]; readonly checks: readonly string[] };
  /** The id of the nearest earlier exercise that defines the same names. */
  readonly previousStep?: string;
  /** The hashes of the test in other wordings. An answer that passed one of them has passed this test. */
  readonly testWordings?: readonly string[];
  /** The reference solution. For a graded exercise, it is the initial code. */
  readonly solution: string;
  /** Why the solution works. A graded exercise has none. */
  readonly explanationHtml?: string;
  /** Tells students how a graded exercise is judged. Other exercises have no such note. */
  readonly gradedNote?: string;
  /** The assignments that give points for it. */
  readonly assignments?: readonly { readonly title: string; readonly href: string }[];
  /** Its address, if this page is an embed that does not show it. */
  readonly href?: string;
  readonly hintsHtml: readonly string[];
  /** The counterexamples of its wrong answers. Missing if its mistakes have no patterns. */
  readonly probes?: readonly Probe[];
  /** The known mistakes. The reason and the feedback are empty for those whose evidence explains them. */
  readonly wrong: readonly {
    /** As `listReasons` returns it. */
    readonly reason: string;
    /** The hashes of the patterns of the wrong answers with this mistake. */
    readonly patterns?: readonly string[];
    readonly feedbackHtml: string;
    /** The pieces of code without which the feedback does not fit an answer. */
    readonly presumes?: readonly string[];
  }[];
};

export type QuestionData = Pick<LessonQuestion, "id" | "kind" | "cell" | "range" | "shuffledOrder"> & {
  readonly askHtml: string;
  readonly options: readonly {
    readonly label: string;
    readonly labelHtml: string;
    readonly isRight: boolean;
    readonly whyHtml: string;
  }[];
  readonly whyHtml: string;
};

/** The cells of a lesson in text order, with the answer to each exercise as a cell, followed by a cell for its test. */
export function withAnswers(
  cells: readonly LessonCell[],
  exercises: readonly ExerciseData[],
): readonly LessonCell[] {
  const answers = exercises.map((exercise) => createAnswerCell(exercise, exercise.start));
  return [...cells, ...answers]
    .sort((a, b) => a.position.line - b.position.line)
    .flatMap((cell) => {
      const exercise = answers.includes(cell) && exercises.find(({ id }) => id === cell.id);
      if (!exercise) return [cell];
      const { scene: _, ...answer } = cell;
      return [cell, { ...answer, id: toTestId(cell.id), source: exercise.test }];
    });
}

export type PlacedExercise = Pick<ExerciseData, "id" | "title" | "seed" | "budget" | "position"> & {
  readonly scene?: string | undefined;
};

/** The cell that holds an answer to an exercise. */
export function createAnswerCell(exercise: PlacedExercise, source: string): LessonCell {
  const { id, title, seed, budget, position, scene } = exercise;
  const cell = { id, title, source, seed, budget, position, expectThrows: null, expectError: null };
  return scene ? { ...cell, scene } : cell;
}

export const withoutTests = <Cell extends { readonly id: string }>(cells: readonly Cell[]): Cell[] =>
  cells.filter(({ id }) => parseTestId(id) === null);

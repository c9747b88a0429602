import type { Baseline } from "@lightcone/base";
import type { Position } from "./ir.ts";

/** A file of an exercise. Its path begins at the root of the workspace. */
export type ExerciseSource = { readonly file: string; readonly text: string };

/** A typical wrong answer, with feedback for readers who give it. */
export type WrongAnswer = ExerciseSource & {
  /** `counts-itself` of `wrong-counts-itself.ts`. */
  readonly name: string;
  /** Markdown, from the comment at the beginning of the file. Empty if `like` or the evidence replaces it. */
  readonly feedback: string;
  /** The name of the wrong answer with the feedback for this one too; null if there is none. */
  readonly like: string | null;
};

/** A right answer that differs from the reference solution. */
export type RightAnswer = ExerciseSource & { readonly name: string };

export type LessonExercise = {
  /** Unique among cells, exercises and questions, and permanent because saved work belongs to it. */
  readonly id: string;
  /** Earlier ids, which old receipts may contain. */
  readonly formerIds: readonly string[];
  readonly title: string;
  /** Present if the title has formulas or code. */
  readonly titleHtml?: string;
  /** The seed for `Math.random` in the answer and the test. */
  readonly seed: number;
  /** The number of simulated events that the answer and the test may use together. */
  readonly budget: number;
  /** The only modules that an answer may import; missing if it may import all. */
  readonly imports?: readonly string[] | undefined;
  /** The names of the lesson that an answer may not use. */
  readonly forbids?: readonly string[] | undefined;
  /** The id of the cell that runs the reader's current answer, and whose checks judge it. */
  readonly scene?: string | undefined;
  /** With a `scene`: how its solution fares. A lesson's text lacks it, so it comes from a recording or from judging the solution. */
  readonly baseline?: Baseline | undefined;
  readonly start: ExerciseSource;
  /** With a `scene`, the test is made from that cell, and its file is the lesson. */
  readonly test: ExerciseSource;
  /** Whether the site leaves out the solution. */
  readonly isGraded?: boolean;
  /** More checks for a graded exercise. The site never contains them. */
  readonly finalTest?: ExerciseSource;
  readonly solution: ExerciseSource;
  /** Markdown that says why the solution works. The site has it only if it has the solution. */
  readonly explanation?: ExerciseSource;
  readonly right: readonly RightAnswer[];
  readonly wrong: readonly WrongAnswer[];
  /** Markdown. The first hint says least. */
  readonly hints: readonly string[];
  /** The ids of the cells that use its accepted answer. Its `scene` is not among them. */
  readonly usedBy: readonly string[];
  /** The id of the heading before it; null if there is none. */
  readonly section: string | null;
  /** The position of its element in the MDX file. */
  readonly position: Position;
};

/** An option of a question. `label` and `why` are Markdown. */
export type QuestionOption = {
  readonly label: string;
  readonly isRight: boolean;
  /** Why it is right or wrong. */
  readonly why: string;
};

/** A quiz or a prediction. */
export type LessonQuestion = {
  /** Unique among cells, exercises and questions, and permanent because saved answers belong to it. */
  readonly id: string;
  /** Choose one option, choose all right options, put the options in order (they are listed in the right one), or set a number. */
  readonly kind: "single" | "multiple" | "order" | "number";
  /** The cell whose outputs are hidden until the reader has predicted them; null for a quiz. */
  readonly cell: string | null;
  /** Markdown. */
  readonly ask: string;
  /** Markdown that comes before the question outside its lesson. */
  readonly context?: string;
  /** `review={false}`: the question makes no sense outside its lesson. */
  readonly needsLesson?: boolean;
  /** In the order of the file. Saved answers are indices into this list. */
  readonly options: readonly QuestionOption[];
  /** The indices of the options in the order in which readers see them; missing unless the course shuffles this choice. */
  readonly shuffledOrder?: readonly number[];
  /** Markdown that appears after any answer; may be empty. */
  readonly why: string;
  /** The range and the tolerance for a number; null for other kinds. */
  readonly range: NumberRange | null;
  readonly position: Position;
};

export type NumberRange = {
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly tolerance: number;
  readonly unit: string | null;
};

/** The texts in the folders `exercises`, `drills` and `repairs` of a lesson, by their paths from the lesson: `exercises/vote-once/start.ts`. */
export type ExerciseFiles = Readonly<Record<string, string>>;

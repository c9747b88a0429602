import type { LabTests } from "@lightcone/cells/exercises";
import type { Linked } from "../model/addresses.ts";
import type { ExerciseSource, RightAnswer } from "../model/exercises.ts";
import type { Reuse } from "../model/reuse.ts";
import type { LessonProblem } from "../model/ir.ts";

/** One program that grows through stages. */
export type Lab = Linked & {
  /** The name of its folder. It is permanent, because its address and saved work contain it. */
  readonly name: string;
  /** Its folder in messages, with a slash at the end. */
  readonly folder: string;
  readonly title: string;
  readonly summary: string;
  readonly hours: number | null;
  /** The slugs of the lessons to read first. */
  readonly lessons: readonly string[];
  /** Whether the site leaves out the reference versions. */
  readonly isGraded: boolean;
  /** Markdown, with empty lines in place of the front matter. */
  readonly overview: ExerciseSource;
  readonly start: ExerciseSource;
  /** The complete reference solution, and then other designs. */
  readonly solutions: readonly RightAnswer[];
  readonly tests: LabTests;
  readonly stages: readonly LabStage[];
  /** Missing unless the course takes the lab from Lightcone. */
  readonly reuse?: Reuse;
  /** English if it is missing. */
  readonly language?: string | undefined;
  readonly warnings?: readonly LessonProblem[];
};

export type LabStage = {
  /** `election` of the folder `stages/02-election`. It is permanent, because progress belongs to it. */
  readonly id: string;
  /** Counts from 1. */
  readonly number: number;
  readonly title: string;
  /** Markdown, with an empty line in place of the title. */
  readonly task: ExerciseSource;
  /** Markdown. The first hint says least. */
  readonly hints: readonly string[];
  /** The path of its new checks among the files of the tests. */
  readonly checks: string;
  /** The reference solution as it is at the end of this stage. */
  readonly reference: string;
  /** The file with the bugs that this stage must catch. Its text is empty if there is none. */
  readonly bugs: ExerciseSource;
  /** The run with which the stage opens, if the lab has scenes. The execution is null until it is recorded. */
  readonly scene?: {
    readonly file: string;
    readonly execution: object | null;
    /** @internal The release that recorded the execution, if its file says so. */
    readonly release?: string;
  };
};

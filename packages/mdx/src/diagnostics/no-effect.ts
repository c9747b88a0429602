import type { LessonProblem, Position } from "../model/ir.ts";

/** A valid setting that does not do what its author expects. A setting that only repeats what happens anyway is not one. */
export type IneffectiveSetting = {
  readonly at: Position;
  readonly setting: string;
  /** The end of a sentence, after "because". */
  readonly reason: string;
  readonly hint: string;
};

/** A warning is enough if the lesson is right without the setting. */
export const noEffectWarning = (
  file: string,
  { at, setting, reason, hint }: IneffectiveSetting,
): LessonProblem => ({
  file,
  ...at,
  message: `\`${setting}\` has no effect, because ${reason}`,
  hint,
  severity: "warning",
});

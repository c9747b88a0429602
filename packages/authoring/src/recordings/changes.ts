/** How `check` shows the differences from recordings. */
import type { Problem } from "../course/problem.ts";
import { diffLines, showDiff } from "./line-diff.ts";
import { formatRecording } from "./recording.ts";

/** The differences that fail the check, and those that do not. */
export type Drift = { readonly problems: readonly Problem[]; readonly notes: readonly string[] };

const mostLines = 20;

/** The lines in which two texts differ. */
export const diffOf = (recorded: string, now: string): string[] =>
  showDiff(diffLines(recorded.split("\n"), now.split("\n")), mostLines);

export const changedLines = (recorded: unknown, now: object): string[] =>
  diffOf(formatRecording(recorded as object), formatRecording(now));

/** The note on a difference from another release's recording. `record` is the command that renews it. */
export const noteOn = (subject: string, lines: readonly string[], record: string): string =>
  [
    `${subject} differs from what another release recorded (- recorded, + now)`,
    ...lines,
    `This may be only new wording. If it is right, record it: ${record}.`,
  ].join("\n    ");

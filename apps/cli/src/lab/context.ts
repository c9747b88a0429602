import type { Lab, LabStage } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import type { CourseContext } from "../context.ts";

export type LabContext = Omit<CourseContext, "course"> & {
  readonly course: CourseReader;
  readonly lab: Lab;
  /** The stage that `--stage` names. */
  readonly stage: LabStage | undefined;
  /** Reports bad input, and returns its exit status. */
  refuse(reason: string): number;
};

/** The start of every suggested command. After a local installation, the shell does not find `lightcone` alone. */
export const labCommand = "npx --no lightcone lab";

/** The command that shows the task of a stage. No message names the lab's folder, because that has the solutions too. */
export const taskCommand = (lab: Lab, { number }: LabStage): string =>
  `${labCommand} task ${lab.name} --stage ${number}`;

/** The command that checks a stage, as a student would type it. */
export const checkCommand = (lab: Lab, file: string, { number }: LabStage): string =>
  `${labCommand} check ${lab.name} ${/^[\w./\\:-]+$/.test(file) ? file : `"${file}"`} --stage ${number}`;

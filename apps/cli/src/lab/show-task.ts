/** The overview, the tasks and the hints of a lab, as Markdown for the terminal. */
import { printable } from "@lightcone/histories/examine";
import type { Lab, LabStage } from "@lightcone/mdx";
import { type LabContext, taskCommand } from "./context.ts";
import type { ShowTask } from "../commands/lab.ts";

/** Prints the task of a stage or its hints, or the overview if there is no stage. */
export function showTask({ hints }: ShowTask, { lab, stage, print, refuse }: LabContext): number {
  if (stage === undefined && hints > 0)
    return refuse(`Name the stage too, for example: ${taskCommand(lab, lab.stages[0]!)} --hint`);
  if (stage === undefined) print(`${overviewText(lab)}\n`);
  else print(`${hints > 0 ? hintsText(lab, stage, hints) : taskText(lab, stage)}\n`);
  return 0;
}

const plain = (markdown: string) =>
  markdown
    .trim()
    .split(/\r?\n/)
    .map((line) => printable(line.replaceAll("\t", "  "), Infinity))
    .join("\n");

/** The texts link to pages of the course by their paths. */
const withLinkNote = (text: string) =>
  text.includes("](/") ? `${text}\n\nLinks that begin with / lead to pages of the course's site.` : text;

function overviewText(lab: Lab): string {
  const stages = lab.stages.map(({ number, title }) => `${number}. ${title}`).join("\n");
  const text = plain(`# ${lab.title}\n\n${lab.overview.text.trim()}\n\n## Stages\n\n${stages}`);
  return `${withLinkNote(text)}\n\nTo read the first task: ${taskCommand(lab, lab.stages[0]!)}`;
}

function taskText(lab: Lab, stage: LabStage): string {
  const text = withLinkNote(plain(`# Stage ${stage.number}: ${stage.title}\n\n${stage.task.text.trim()}`));
  return stage.hints.length === 0 ? text : `${text}\n\n${hintsText(lab, stage, 0)}`;
}

/** The first hints of a stage, and the command for one more. */
export function hintsText(lab: Lab, stage: LabStage, count: number): string {
  const { hints, number } = stage;
  if (hints.length === 0) return `Stage ${number} has no hints.`;
  if (count === 0) return `To get a hint: ${taskCommand(lab, stage)} --hint`;
  const shown = hints
    .slice(0, count)
    .map((hint, place) => `Hint ${place + 1} of ${hints.length} for stage ${number}:\n${plain(hint)}`);
  const last =
    count < hints.length
      ? `To get one more: ${taskCommand(lab, stage)} --hint ${count + 1}`
      : `Stage ${number} has no more hints.`;
  return [...shown, last].join("\n\n");
}

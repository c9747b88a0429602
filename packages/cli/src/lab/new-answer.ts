import { mkdir } from "node:fs/promises";
import { dirname, join, relative, resolve, sep } from "node:path";
import { suppliedFiles } from "@lightcone/notebook/exercises";
import { writeNew } from "../new/new-course.ts";
import { checkCommand, type LabContext } from "./context.ts";
import type { NewAnswer } from "./lab-arguments.ts";

/** Writes the starter, or the reference version with which a later stage begins, and the supplied files. It overwrites nothing. */
export async function newAnswer({ file }: NewAnswer, context: LabContext): Promise<number> {
  const { lab, stage = lab.stages[0]!, cwd, print, refuse } = context;
  const before = lab.stages[stage.number - 2];
  if (before && lab.isGraded)
    return refuse("This lab is graded, so it offers no reference versions. Remove --stage.");
  async function write(name: string, text: string) {
    const path = resolve(cwd, name);
    await mkdir(dirname(path), { recursive: true });
    const isNew = await writeNew(path, text);
    if (isNew) print(`Created ${name}.\n`);
    return isNew;
  }
  if (!(await write(file, before?.reference ?? lab.start.text)))
    return refuse(`${file} exists already. Choose another name.`);
  for (const [path, text] of suppliedFiles(lab.tests)) await write(join(dirname(file), path), text);
  const onDisk = (name: string) => relative(cwd, context.course.pathOf(name)).replaceAll(sep, "/");
  print(`
Read the overview and the task on the lab's page, /labs/${lab.name}/, or in these files:
  ${onDisk(lab.overview.file)}
  ${onDisk(stage.task.file)}
Then check your work:
  ${checkCommand(lab, file, stage)}
`);
  return 0;
}

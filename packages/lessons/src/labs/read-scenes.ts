import { isObject } from "@lightcone/base";
import type { CourseFolder } from "../files/course-folder.ts";
import { readText } from "../files/course-texts.ts";
import type { Lab } from "./types.ts";

/** The recording of a stage's scene, from the lab's folder. */
export const scenePath = (stage: string): string => `recorded/${stage}.json`;

/** Adds the recordings to the lab in the folder `path`. A damaged one counts as missing, so that `record` can replace it. */
export async function withScenes(lab: Lab, course: CourseFolder, path: string): Promise<Lab> {
  const stages = lab.stages.map(async (stage) => {
    if (stage.scene === undefined) return stage;
    const text = await readText(course, `${path}/${scenePath(stage.id)}`);
    return { ...stage, scene: { ...stage.scene, execution: text.ok ? objectIn(text.value ?? "") : null } };
  });
  return { ...lab, stages: await Promise.all(stages) };
}

function objectIn(text: string): object | null {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : null;
  } catch {
    return null;
  }
}

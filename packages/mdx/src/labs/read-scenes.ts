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
    return { ...stage, scene: { ...stage.scene, ...(text.ok && recordingIn(text.value ?? "")) } };
  });
  return { ...lab, stages: await Promise.all(stages) };
}

function recordingIn(text: string): { readonly execution: object; readonly release?: string } | null {
  try {
    const value: unknown = JSON.parse(text);
    if (!isObject(value)) return null;
    const { release, ...execution } = value as { readonly release?: unknown };
    return { execution, ...(typeof release === "string" && { release }) };
  } catch {
    return null;
  }
}

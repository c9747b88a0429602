/** The pictures that `course.json` names for its parts. */
import { didYouMean } from "../diagnostics/nearest.ts";
import type { CourseFolder } from "../files/course-folder.ts";
import { positionOf } from "../diagnostics/positions.ts";
import type { Loaded } from "../diagnostics/problem.ts";
import { assetOf, type Asset } from "../files/assets.ts";
import { passiveSvg } from "../files/passive-svg.ts";
import { hidingReasons, reasonToHide } from "../files/publishable.ts";
import type { Course, LessonProblem } from "../model/ir.ts";
import { readThemeFile, themePath } from "./theme-file.ts";

const drawings = [
  "timing",
  "crash",
  "fork",
  "order",
  "retry",
  "replicas",
  "ring",
  "logs",
  "checklist",
] as const;

/** The name of a drawing that comes with the site, or a file of the course. */
export type PartPicture = (typeof drawings)[number] | Asset;

/** The pictures by the texts that name them. */
export async function readPartPictures(
  folder: CourseFolder,
  course: Course,
): Promise<Loaded<ReadonlyMap<string, PartPicture>>> {
  const file = folder.nameOf("course.json");
  const pictures = new Map<string, PartPicture>();
  const problems: LessonProblem[] = [];
  for (const [place, { picture }] of course.parts.entries()) {
    if (picture === undefined) continue;
    const read = await readPicture(folder, picture);
    if (typeof read === "string" || "content" in read) pictures.set(picture, read);
    else problems.push({ file, ...positionOf(course, "parts", place, "picture"), ...read });
  }
  return problems.length > 0 ? { ok: false, problems } : { ok: true, value: pictures };
}

async function readPicture(
  folder: CourseFolder,
  written: string,
): Promise<PartPicture | Pick<LessonProblem, "message" | "hint">> {
  if (!/[./\\]/.test(written))
    return (
      drawings.find((name) => name === written) ?? {
        message: `there is no drawing \`${written}\``,
        hint: `${didYouMean(written, drawings)}Write the path of a picture, or one of these names: ${drawings.join(", ")}.`,
      }
    );
  const read = await readThemeFile(folder, written, "logo", "course.json");
  if (!("content" in read)) return read;
  const reason = await reasonToHide(folder, themePath(written));
  if (reason !== null)
    return {
      message: `the site does not publish \`${written}\`, which ${hidingReasons[reason]}`,
      hint: "Copy the picture into a folder of the course, such as `pictures`.",
    };
  return read.name.endsWith(".svg") ? assetOf(passiveSvg(read.content), "svg") : read;
}

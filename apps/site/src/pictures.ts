import type { LessonIR } from "@lightcone/lessons";
import { fileOf, type ReadCourse } from "./content.ts";
import { mediaType } from "./media-type.ts";
import { lessonPath } from "./pages.ts";

const textsOf = ({ opening, parts }: Pick<ReadCourse, "opening" | "parts">): readonly LessonIR[] => [
  ...(opening === null ? [] : [opening]),
  ...parts.flatMap(({ lessons }) => lessons),
];

/** The address of a picture, from its path in the folder of the lesson. */
export const picturePath = (slug: string, path: string) =>
  `${lessonPath(slug)}${path.split("/").map(encodeURIComponent).join("/")}` as const;

/** The addresses of all pictures in the texts of a course, each once. */
export const picturesOf = (course: Pick<ReadCourse, "opening" | "parts">): readonly string[] => [
  ...new Set(
    textsOf(course).flatMap(({ slug, pictures }) => pictures.map(({ path }) => picturePath(slug, path))),
  ),
];

/** The content and the media type of a picture; null if the lesson's text does not name it. */
export async function pictureIn(course: ReadCourse, slug: string, path: string) {
  const lesson = textsOf(course).find((text) => text.slug === slug);
  if (!lesson?.pictures.some((picture) => picture.path === path)) return null;
  const content = await fileOf(lesson, path);
  return content && { content, type: mediaType(path) };
}

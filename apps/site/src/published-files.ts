/** The pictures and handouts that lessons and labs name. The site serves no other file of a course. */
import type { LessonIR } from "@lightcone/mdx";
import { passiveSvg } from "@lightcone/mdx/load";
import { course, fileAt, recordedVerdicts, type ReadCourse } from "./content.ts";
import { mediaType } from "./media-type.ts";

/** Their paths in the course, by their addresses. */
export async function publishedFiles({
  opening,
  parts,
  labs,
}: ReadCourse): Promise<ReadonlyMap<string, string>> {
  const lessons = [opening, ...parts.flatMap((part) => part.lessons)].filter((lesson) => lesson !== null);
  const ofLessons = await Promise.all(lessons.map(listLessonFiles));
  const files = [...ofLessons.flat(), ...labs.flatMap(({ published = [] }) => published)];
  return new Map(files.map(({ address, path }) => [address, path]));
}

/** A wrong answer that fails only the final test has no recorded reason, so no page shows its feedback. */
async function listLessonFiles(lesson: LessonIR) {
  const { published = [], exercises } = lesson;
  const shown = new Set<string>();
  for (const { id, wrong } of exercises)
    for (const { name, file } of wrong) {
      if (!published.some(({ wrongAnswer }) => wrongAnswer === file)) continue;
      if ((await recordedVerdicts(lesson, id))?.wrong?.[name] !== undefined) shown.add(file);
    }
  return published.filter(({ wrongAnswer }) => wrongAnswer === undefined || shown.has(wrongAnswer));
}

/** The answer for the address with these parts. */
export async function publishedFile(parts: readonly string[]): Promise<Response> {
  const address = `/${encodeURI(parts.join("/"))}`;
  const path = (await publishedFiles(await course())).get(address);
  const content = path === undefined ? null : await fileAt(path);
  if (content === null) return new Response("No such file", { status: 404 });
  const type = mediaType(address);
  return new Response(Buffer.from(type === "image/svg+xml" ? passiveSvg(content) : content), {
    headers: { "Content-Type": type },
  });
}

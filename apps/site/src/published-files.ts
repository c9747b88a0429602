/** The pictures and handouts that lessons and labs name. The site serves no other file of a course. */
import { passiveSvg } from "@lightcone/lessons/load";
import { course, fileAt, type ReadCourse } from "./content.ts";
import { mediaType } from "./media-type.ts";

/** Their paths in the course, by their addresses. */
export const publishedFiles = ({ opening, parts, labs }: ReadCourse): ReadonlyMap<string, string> =>
  new Map(
    [opening, ...parts.flatMap(({ lessons }) => lessons), ...labs]
      .flatMap((text) => text?.published ?? [])
      .map(({ address, path }) => [address, path]),
  );

/** The answer for the address with these parts. */
export async function publishedFile(parts: readonly string[]): Promise<Response> {
  const address = `/${encodeURI(parts.join("/"))}`;
  const path = publishedFiles(await course()).get(address);
  const content = path === undefined ? null : await fileAt(path);
  if (content === null) return new Response("No such file", { status: 404 });
  const type = mediaType(address);
  return new Response(Buffer.from(type === "image/svg+xml" ? passiveSvg(content) : content), {
    headers: { "Content-Type": type },
  });
}

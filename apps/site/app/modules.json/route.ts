import { listPublishedModules } from "@lightcone/mdx/load";
import { course } from "../../src/content.ts";

export const dynamic = "force-dynamic";

/** For the site builder: the names of the course's own modules that its pages import, or the problems of the course. */
export async function GET(): Promise<Response> {
  try {
    const { opening, parts, labs } = await course();
    const all = [opening, ...parts.flatMap(({ lessons }) => lessons)].filter((lesson) => lesson !== null);
    return Response.json(listPublishedModules(all, labs));
  } catch (error) {
    return Response.json({ problem: error instanceof Error ? error.message : String(error) });
  }
}

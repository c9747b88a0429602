import { course } from "../../src/content.ts";

export const dynamic = "force-dynamic";

/**
 * For a build, which finds their current outputs: the lessons as the site has parsed them, or the problems of the course. They contain
 * secret solutions, so no site has this file, and servers that pass on every address get nothing.
 */
export async function GET(): Promise<Response> {
  if (!("LIGHTCONE_EXPORT" in process.env)) return new Response(null, { status: 404 });
  try {
    const { opening, parts } = await course();
    const all = [opening, ...parts.flatMap(({ lessons }) => lessons)].filter((lesson) => lesson !== null);
    return Response.json(all.map((lesson) => ({ ...lesson, tree: null })));
  } catch (error) {
    return Response.json({ problem: error instanceof Error ? error.message : String(error) });
  }
}

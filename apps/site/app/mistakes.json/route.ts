import { course } from "../../src/content.ts";
import { report } from "../../src/report.ts";

export const dynamic = "force-dynamic";

/** For `lightcone dev`: the report on the broken lessons, or null. */
export async function GET(): Promise<Response> {
  const problems = [...(await course()).broken.values()].flat();
  return Response.json(problems.length === 0 ? null : report(problems));
}

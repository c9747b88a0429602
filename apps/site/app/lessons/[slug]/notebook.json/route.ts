import { notebookOfLesson } from "@lightcone/mdx/notebook";
import { course } from "../../../../src/content.ts";
import { creditMarkdown } from "../../../../src/credit.ts";

export const dynamic = "force-dynamic";

type Props = { params: Promise<{ slug: string }> };

/** A lesson, or the text of the home page, as a notebook. "Open in notebook" loads it. */
export async function GET(_request: Request, { params }: Props): Promise<Response> {
  const [{ slug }, { opening, parts, data }] = await Promise.all([params, course()]);
  const lesson = [opening, ...parts.flatMap(({ lessons }) => lessons)].find((one) => one?.slug === slug);
  return lesson
    ? Response.json(notebookOfLesson(lesson, data, creditMarkdown(lesson.reuse)))
    : new Response("No such lesson", { status: 404 });
}

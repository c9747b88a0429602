import { publishedFile } from "../../../../src/published-files.ts";

export const dynamic = "force-dynamic";

type Props = { params: Promise<{ slug: string; file: string[] }> };

/** A picture of a lesson, which the lesson's text names by its path from its own folder. */
export async function GET(_request: Request, { params }: Props): Promise<Response> {
  const { slug, file } = await params;
  return publishedFile(["lessons", slug, ...file]);
}

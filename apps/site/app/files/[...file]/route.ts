import { publishedFile } from "../../../src/published-files.ts";

export const dynamic = "force-dynamic";

type Props = { params: Promise<{ file: string[] }> };

/** A picture or a handout, by its path in the course. */
export async function GET(_request: Request, { params }: Props): Promise<Response> {
  return publishedFile(["files", ...(await params).file]);
}

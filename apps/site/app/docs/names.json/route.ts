import { namesOf } from "../../../src/docs/names.ts";
import { docsFiles } from "../../../src/docs/sources.ts";

export const dynamic = "force-dynamic";

/** The names of the reference with their places. Pages load them for the search, for hovers and for error messages. */
export const GET = async (): Promise<Response> => Response.json(namesOf(await docsFiles()));

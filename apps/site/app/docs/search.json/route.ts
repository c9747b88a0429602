import { docs } from "../../../src/docs/sources.ts";
import { guideEntries } from "../../../src/search/guide-entries.ts";

export const dynamic = "force-dynamic";

/** The texts of the guides for the search. They have their own file, so that a search of lessons does not wait for them. */
export const GET = async (): Promise<Response> => Response.json(guideEntries(await docs()));

import { courseTasks } from "../../src/assignments/course-tasks.ts";
import { course } from "../../src/content.ts";

export const dynamic = "force-dynamic";

/** A page loads this when a reader imports a receipt, or work that differs from the saved one. */
export const GET = async (): Promise<Response> => Response.json(courseTasks(await course()));

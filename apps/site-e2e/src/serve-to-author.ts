import { serveCourse } from "@lightcone/site-builder";
import type { BrowserContext } from "@playwright/test";

/** Serves a course as `lightcone dev` does, and gives a browser the author's cookie. */
export async function serveToAuthor(context: BrowserContext, options: Parameters<typeof serveCourse>[0]) {
  const served = await serveCourse({ ...options, live: true });
  await context.request.get(served.authorUrl, { maxRedirects: 0 });
  return served;
}

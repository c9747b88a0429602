import { join } from "node:path";
import type { CourseList } from "@lightcone/mdx/load";
import { dev } from "./dev.ts";
import { readList } from "../courses/course-list.ts";
import type { CourseContext } from "../context.ts";
import type { Site } from "../site/site.ts";

/** Serves the front page of a site, and each course as `dev` does, on the next free port. Returns the exit status when it is interrupted. */
export async function devCourses(
  { port }: { readonly port: number },
  { top, list }: { readonly top: string; readonly list: CourseList },
  contextOf: (course: string) => CourseContext,
): Promise<number> {
  const { cwd, print, installation, interrupted } = contextOf(top);
  const site = await installation.loadSite();
  const addresses = new Map<string, Promise<string>>();
  const running: Promise<unknown>[] = [];
  let end = () => {};
  const ended = new Promise<void>((resolve) => (end = resolve));

  const start = (name: string) =>
    new Promise<string>((started, failed) => {
      const serveCourse: Site["serveCourse"] = async (options) => {
        const served = await site.serveCourse({ ...options, allCourses: front.url });
        started(served.url);
        return served;
      };
      const context = {
        ...contextOf(join(top, name)),
        installation: { ...installation, loadSite: async () => ({ ...site, serveCourse }) },
        print: (text: string) => print(text.replace(/^[\s✓✗]*/, (mark) => `${mark}${name}: `)),
        interrupted: () => ended,
      };
      running.push(dev({ port }, context).catch(failed));
    });
  /** A course that is added to the list later starts when its author opens it. */
  const open = (name: string) => addresses.get(name) ?? addresses.set(name, start(name)).get(name)!;
  const read = async () => {
    const current = await readList(top, cwd);
    if (typeof current === "string") throw new Error(current);
    return current;
  };

  const front = await site.serveFront({ port, token: site.loadToken(top), read, open });
  try {
    print(`\n  The list of all courses is at ${front.authorUrl}\n`);
    // They start in order, so that each course gets the same port every time, and the browser finds its saved work.
    for (const { name } of list.courses) await open(name);
    await interrupted();
    return 0;
  } finally {
    end();
    await Promise.all([front.close(), ...running]);
  }
}

/** Serves the course in the given folder with the compiled site, always from its current files. */
import { serveCourse } from "@lightcone/site-builder";

const { url, close } = await serveCourse({
  folder: process.argv[2] ?? process.env["LIGHTCONE_COURSE"],
  port: Number(process.env["PORT"] ?? 4321),
});
console.log(`\n  The course is at ${url}\n  Ctrl+C ends it.\n`);
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => void close());

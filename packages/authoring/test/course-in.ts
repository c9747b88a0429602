import { join, relative } from "node:path";
import type { main as run } from "../../cli/src/cli.ts";
import { findCourse } from "../src/course-files.mjs";
import { compiledFile, importCompiled } from "./compiled.ts";

type Options = {
  readonly stallSeconds?: number;
  /** If the course is an edited copy, the original course, whose compiled modules are used. */
  readonly original?: string;
};

const { main } = await importCompiled<{ readonly main: typeof run }>("cli");

/** Runs the compiled command in a folder. Returns its exit status and the printed lines. */
export async function courseIn(
  cwd: string,
  args: readonly string[],
  { stallSeconds = 60, original = cwd }: Options = {},
) {
  const locate = (module: string) =>
    compiledFile(join(findCourse(original) ?? cwd, relative(findCourse(cwd) ?? cwd, module)));
  let printed = "";
  const print = (text: string) => void (printed += text);
  const status = await main(args, { cwd, print, stallSeconds, locate });
  return { status, printed: printed.replace(/\n$/, "").split("\n") };
}

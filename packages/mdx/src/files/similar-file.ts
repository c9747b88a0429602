import { posix } from "node:path";
import type { CourseFolder } from "./course-folder.ts";
import { typosBetween } from "../diagnostics/nearest.ts";

/** The file of the course that was probably meant by a missing one: it is in another folder, or its name differs a little. */
export async function similarFile(folder: CourseFolder, path: string): Promise<string | null> {
  const files = (await folder.list("")).filter((file) => !/^(?:\.|out\/)/.test(file));
  const { dir, base, name } = posix.parse(path);
  const beside = files.filter((file) => posix.parse(file).dir === dir);
  return (
    beside.find((file) => typosBetween(file, path) <= 1) ??
    files.find((file) => posix.basename(file) === base) ??
    beside.find((file) => posix.parse(file).name === name) ??
    null
  );
}
